package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.comments.Comment;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.steps.HostMembers;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Copies model type declarations into generated code, adjusting their modifiers and nesting.
record TypeText(Layout layout, Messages messages, TypeNames types) {

    private static final Set<Modifier.Keyword> OMITTED_MODIFIERS =
            Set.of(
                    Modifier.Keyword.PUBLIC,
                    Modifier.Keyword.PRIVATE,
                    Modifier.Keyword.PROTECTED,
                    Modifier.Keyword.STATIC);

    /// Returns a public top-level declaration of the type, with its subtypes nested in it.
    String topLevelDeclaration(Declared type) {
        return doc(type) + "public " + declaration(type);
    }

    /// Generates the sealed interface of all messages, for a model that declares none.
    String generatedRoot() {
        var nestedSubtypes = layout.nestedSubtypes(messages.root());
        var topLevelSubtypes =
                messages.directSubtypes().stream()
                        .filter(type -> !nestedSubtypes.contains(type))
                        .toList();
        var permits =
                topLevelSubtypes.isEmpty()
                        ? ""
                        : messages.directSubtypes().stream()
                                .map(layout::qualified)
                                .map(name -> name.substring(layout.base().length() + 1))
                                .collect(Collectors.joining(", ", " permits ", ""));
        return "/// The messages of the protocol.\npublic sealed interface "
                + withNestedSubtypes(
                        messages.root() + " extends Message" + permits + " {}", nestedSubtypes);
    }

    /// Returns the declaration of a subtype, for nesting in its sealed interface.
    private String nestedDeclaration(Declared type) {
        return doc(type) + declaration(type);
    }

    private static String doc(Declared type) {
        return type.doc().commentWithTags().stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /// Returns a role's renamed state record, without the members that move to the host
    /// class.
    String stateRecord(Role role) {
        var movedMembers = HostMembers.of(role);
        var text =
                Edits.apply(
                        role.state().text(),
                        role.state().node(),
                        node ->
                                isOneOf(node, movedMembers)
                                        ? Optional.of("")
                                        : stateName(role, node));
        return "/// An immutable copy of this host's state.\n"
                + Indent.stripContinuationLines(
                        text, role.state().text().indent(role.state().node()));
    }

    private Optional<String> stateName(Role role, Node node) {
        var declaration = role.state().node();
        var named =
                Nodes.same(node, declaration.getName())
                        || node instanceof SimpleName name
                                && name.getIdentifier().equals(role.state().name())
                                && name.getParentNode().orElseThrow()
                                        instanceof CallableDeclaration;
        return named || isCompactConstructorName(role, node)
                ? Optional.of(role.stateType())
                : replace(role.state(), node);
    }

    private static boolean isCompactConstructorName(Role role, Node node) {
        return node instanceof SimpleName name
                && name.getIdentifier().equals(role.state().name())
                && name.getParentNode().orElseThrow() instanceof CompactConstructorDeclaration;
    }

    private static boolean isOneOf(Node node, List<BodyDeclaration<?>> members) {
        return members.stream().anyMatch(member -> Nodes.same(member, node))
                || node instanceof Comment comment
                        && comment.getCommentedNode()
                                .filter(it -> members.stream().anyMatch(m -> Nodes.same(m, it)))
                                .isPresent();
    }

    private String declaration(Declared type) {
        var text =
                Indent.stripContinuationLines(
                        Edits.apply(type.text(), type.node(), node -> replace(type, node)),
                        type.text().indent(type.node()));
        text = Headers.joinRecordHeader(text);
        var nestedSubtypes = layout.nestedSubtypes(type.name());
        return withNestedSubtypes(withPermits(text, type, nestedSubtypes), nestedSubtypes);
    }

    private Optional<String> replace(Declared type, Node node) {
        if (node instanceof Modifier modifier && isPrivateButUsedOutside(type, modifier)) {
            return Optional.of("");
        }
        if (node instanceof SimpleName name && isConstructor(type, name)) {
            return Optional.of("public " + name.getIdentifier());
        }
        if (node instanceof Modifier modifier && isConstructorAccessModifier(type, modifier)) {
            return Optional.of("");
        }
        if (node instanceof Modifier modifier
                && Nodes.same(modifier.getParentNode().orElseThrow(), type.node())) {
            return Optional.of(
                    OMITTED_MODIFIERS.contains(modifier.getKeyword())
                            ? ""
                            : modifier.getKeyword().asString());
        }
        var isMarker =
                node instanceof ClassOrInterfaceType named
                        && named.getNameAsString().equals("Message")
                        && Nodes.same(named.getParentNode().orElseThrow(), type.node());
        return isMarker && messages.extendsGeneratedRoot(type)
                ? Optional.of(messages.root())
                : types.replace(node);
    }

    /// Returns whether `name` is the name in a constructor declaration of the given record.
    /// Such a constructor must be made public when the record is.
    private static boolean isConstructor(Declared type, SimpleName name) {
        return type.type().isRecord() && isConstructor(type, name.getParentNode().orElseThrow());
    }

    private static boolean isConstructor(Declared type, Node node) {
        return (node instanceof CompactConstructorDeclaration
                        || node instanceof ConstructorDeclaration)
                && Nodes.same(node.getParentNode().orElseThrow(), type.node());
    }

    private static boolean isConstructorAccessModifier(Declared type, Modifier modifier) {
        return type.type().isRecord()
                && OMITTED_MODIFIERS.contains(modifier.getKeyword())
                && isConstructor(type, modifier.getParentNode().orElseThrow());
    }

    /// Returns whether the modifier is `private` on a member that another type uses. Such a
    /// member would be inaccessible in generated code, where each type has its own file.
    private boolean isPrivateButUsedOutside(Declared type, Modifier modifier) {
        return modifier.getKeyword() == Modifier.Keyword.PRIVATE
                && modifier.getParentNode().orElseThrow() instanceof BodyDeclaration<?> member
                && names(member).anyMatch(n -> layout.model().isUsedOutside(type.node(), n));
    }

    private static Stream<String> names(BodyDeclaration<?> member) {
        return switch (member) {
            case MethodDeclaration method -> Stream.of(method.getNameAsString());
            case FieldDeclaration field ->
                    field.getVariables().stream().map(VariableDeclarator::getNameAsString);
            case ConstructorDeclaration constructor -> Stream.of(constructor.getNameAsString());
            default -> Stream.empty();
        };
    }

    /// Returns the declaration text with a `permits` clause if the sealed type has a subtype
    /// that is not nested in it, and without one otherwise.
    private String withPermits(String text, Declared type, List<Declared> nestedSubtypes) {
        // An enum whose constants have bodies is implicitly sealed.
        if (!type.type().isSealed() || type.type().isEnum()) {
            return text;
        }
        var withoutPermits = text.replaceFirst("\\s*\\bpermits\\b[^{]*", " ");
        var nestedTypes =
                Stream.concat(
                                Arrays.stream(type.type().getDeclaredClasses()),
                                nestedSubtypes.stream().map(Declared::type))
                        .collect(Collectors.toSet());
        var permittedTypes = Arrays.asList(type.type().getPermittedSubclasses());
        if (nestedTypes.containsAll(permittedTypes)) {
            return withoutPermits;
        }
        var names =
                permittedTypes.stream()
                        .map(layout::qualified)
                        .flatMap(Optional::stream)
                        .map(name -> name.substring(layout.base().length() + 1))
                        .collect(Collectors.joining(", "));
        return withoutPermits.replaceFirst("\\s*\\{", " permits " + names + " {");
    }

    private String withNestedSubtypes(String text, List<Declared> nestedSubtypes) {
        if (nestedSubtypes.isEmpty()) {
            return text;
        }
        int brace = text.lastIndexOf('}');
        var subtypeDeclarations =
                nestedSubtypes.stream()
                        .map(each -> Indent.allLines(4, nestedDeclaration(each)))
                        .collect(Collectors.joining("\n\n"));
        return text.substring(0, brace).stripTrailing() + "\n\n" + subtypeDeclarations + "\n}";
    }
}
