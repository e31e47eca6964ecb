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
record TypeDeclarationCopier(
        ProjectLayout packageLayout, MessageTypes messageTypes, TypeNames typeNames) {

    private static final Set<Modifier.Keyword> OMITTED_MODIFIERS =
            Set.of(
                    Modifier.Keyword.PUBLIC,
                    Modifier.Keyword.PRIVATE,
                    Modifier.Keyword.PROTECTED,
                    Modifier.Keyword.STATIC);

    /// Returns a public top-level declaration of the type, with its subtypes nested in it.
    String topLevelDeclaration(Declared type) {
        return docCommentText(type) + "public " + declarationSource(type);
    }

    /// Generates the sealed interface of all messages, for a model that declares none.
    String rootMessageInterface() {
        var nestedSubtypes = packageLayout.nestedSubtypes(messageTypes.rootInterfaceName());
        var topLevelSubtypes =
                messageTypes.directSubtypes().stream()
                        .filter(type -> !nestedSubtypes.contains(type))
                        .toList();
        var permitsClause =
                topLevelSubtypes.isEmpty()
                        ? ""
                        : messageTypes.directSubtypes().stream()
                                .map(packageLayout::qualifiedName)
                                .map(name ->
                                        name.substring(packageLayout.basePackage().length() + 1))
                                .collect(Collectors.joining(", ", " permits ", ""));
        return "/// The messages of the protocol.\npublic sealed interface "
                + withNestedSubtypes(
                        messageTypes.rootInterfaceName()
                                + " extends Message"
                                + permitsClause
                                + " {}",
                        nestedSubtypes);
    }

    /// Returns the declaration of a subtype, for nesting in its sealed interface.
    private String nestedDeclaration(Declared type) {
        return docCommentText(type) + declarationSource(type);
    }

    private static String docCommentText(Declared type) {
        return type.doc().commentWithTags().stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /// Returns a role's renamed state record, without the members that move to the host
    /// class.
    String stateRecordSource(Role role) {
        var movedMembers = HostMembers.of(role);
        var recordSource =
                Edits.apply(
                        role.state().text(),
                        role.state().node(),
                        node ->
                                isOneOf(node, movedMembers)
                                        ? Optional.of("")
                                        : renameStateType(role, node));
        return "/// An immutable copy of this host's state.\n"
                + Indent.stripContinuationLines(
                        recordSource, role.state().text().indent(role.state().node()));
    }

    private Optional<String> renameStateType(Role role, Node node) {
        var declaration = role.state().node();
        var isStateTypeName =
                Nodes.same(node, declaration.getName())
                        || node instanceof SimpleName name
                                && name.getIdentifier().equals(role.state().name())
                                && name.getParentNode().orElseThrow()
                                        instanceof CallableDeclaration;
        return isStateTypeName || isCompactConstructorName(role, node)
                ? Optional.of(role.stateType())
                : replacementFor(role.state(), node);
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
                                .filter(commentedNode ->
                                        members.stream()
                                                .anyMatch(movedMember ->
                                                        Nodes.same(movedMember, commentedNode)))
                                .isPresent();
    }

    private String declarationSource(Declared type) {
        var declarationText =
                Indent.stripContinuationLines(
                        Edits.apply(type.text(), type.node(), node -> replacementFor(type, node)),
                        type.text().indent(type.node()));
        declarationText = RecordHeaderFormatter.joinRecordHeader(declarationText);
        var nestedSubtypes = packageLayout.nestedSubtypes(type.name());
        return withNestedSubtypes(
                withPermits(declarationText, type, nestedSubtypes), nestedSubtypes);
    }

    private Optional<String> replacementFor(Declared type, Node node) {
        if (node instanceof Modifier modifier && isPrivateButUsedOutside(type, modifier)) {
            return Optional.of("");
        }
        if (node instanceof SimpleName name && isRecordConstructorName(type, name)) {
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
        var isMessageSupertype =
                node instanceof ClassOrInterfaceType typeReference
                        && typeReference.getNameAsString().equals("Message")
                        && Nodes.same(typeReference.getParentNode().orElseThrow(), type.node());
        return isMessageSupertype && messageTypes.extendsGeneratedRoot(type)
                ? Optional.of(messageTypes.rootInterfaceName())
                : typeNames.replace(node);
    }

    /// Returns whether `name` is the name in a constructor declaration of the given record.
    /// Such a constructor must be made public when the record is.
    private static boolean isRecordConstructorName(Declared type, SimpleName name) {
        return type.type().isRecord() && isOwnConstructor(type, name.getParentNode().orElseThrow());
    }

    private static boolean isOwnConstructor(Declared type, Node node) {
        return (node instanceof CompactConstructorDeclaration
                        || node instanceof ConstructorDeclaration)
                && Nodes.same(node.getParentNode().orElseThrow(), type.node());
    }

    private static boolean isConstructorAccessModifier(Declared type, Modifier modifier) {
        return type.type().isRecord()
                && OMITTED_MODIFIERS.contains(modifier.getKeyword())
                && isOwnConstructor(type, modifier.getParentNode().orElseThrow());
    }

    /// Returns whether the modifier is `private` on a member that another type uses. Such a
    /// member would be inaccessible in generated code, where each type has its own file.
    private boolean isPrivateButUsedOutside(Declared type, Modifier modifier) {
        return modifier.getKeyword() == Modifier.Keyword.PRIVATE
                && modifier.getParentNode().orElseThrow() instanceof BodyDeclaration<?> member
                && declaredNames(member)
                        .anyMatch(memberName ->
                                packageLayout.modelSource().isUsedOutside(type.node(), memberName));
    }

    private static Stream<String> declaredNames(BodyDeclaration<?> member) {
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
    private String withPermits(
            String declarationText, Declared type, List<Declared> nestedSubtypes) {
        // An enum whose constants have bodies is implicitly sealed.
        if (!type.type().isSealed() || type.type().isEnum()) {
            return declarationText;
        }
        var withoutPermits = declarationText.replaceFirst("\\s*\\bpermits\\b[^{]*", " ");
        var nestedTypes =
                Stream.concat(
                                Arrays.stream(type.type().getDeclaredClasses()),
                                nestedSubtypes.stream().map(Declared::type))
                        .collect(Collectors.toSet());
        var permittedTypes = Arrays.asList(type.type().getPermittedSubclasses());
        if (nestedTypes.containsAll(permittedTypes)) {
            return withoutPermits;
        }
        var permittedNames =
                permittedTypes.stream()
                        .map(packageLayout::qualifiedName)
                        .flatMap(Optional::stream)
                        .map(name -> name.substring(packageLayout.basePackage().length() + 1))
                        .collect(Collectors.joining(", "));
        return withoutPermits.replaceFirst("\\s*\\{", " permits " + permittedNames + " {");
    }

    private String withNestedSubtypes(String declarationText, List<Declared> nestedSubtypes) {
        if (nestedSubtypes.isEmpty()) {
            return declarationText;
        }
        int closingBraceIndex = declarationText.lastIndexOf('}');
        var subtypeDeclarations =
                nestedSubtypes.stream()
                        .map(subtype -> Indent.allLines(4, nestedDeclaration(subtype)))
                        .collect(Collectors.joining("\n\n"));
        return declarationText.substring(0, closingBraceIndex).stripTrailing()
                + "\n\n"
                + subtypeDeclarations
                + "\n}";
    }
}
