package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.comments.Comment;
import com.github.javaparser.ast.expr.SimpleName;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.steps.CopyMethods;
import dev.ironwright.protocols.generator.steps.HostMembers;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.StoredFields;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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

    String resetMessage() {
        return "/// Reports that packets from and to its sender may have been lost.\npublic record ConnectionReset() implements %s {}"
                .formatted(messageTypes.rootInterfaceName());
    }

    /// Generates the sealed interface of all messages, for a model that declares none.
    String rootMessageInterface() {
        var nestedSubtypes = packageLayout.nestedSubtypes(messageTypes.rootInterfaceName());
        var topLevelSubtypes =
                messageTypes.directSubtypes().stream()
                        .filter(type -> !nestedSubtypes.contains(type))
                        .toList();
        var permitsClause =
                topLevelSubtypes.isEmpty() && !messageTypes.hasReset()
                        ? ""
                        : Stream.<Class<?>>concat(
                                        messageTypes.directSubtypes().stream().map(Declared::type),
                                        messageTypes.concreteTypes().stream()
                                                .filter(ConnectionReset.class::equals))
                                .map(packageLayout::relativeName)
                                .collect(Collectors.joining(", ", " permits ", ""));
        return "/// The messages of the protocol.\npublic sealed interface "
                + withNestedSubtypes(
                        messageTypes.rootInterfaceName()
                                + " extends "
                                + typeNames.runtime("Message")
                                + permitsClause
                                + " {}",
                        nestedSubtypes);
    }

    /// Returns the source of a type's declaration, in the form needed to nest it inside its
    /// sealed supertype.
    private String nestedDeclaration(Declared type) {
        var isSubclass = !type.type().isInterface() && type.type().getSuperclass().isSealed();
        return docCommentText(type) + (isSubclass ? "static " : "") + declarationSource(type);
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
                                        : replacementFor(role.state(), node));
        return "/// An immutable copy of this host's state.\n"
                + Indent.stripContinuationLines(
                        CopyMethods.appendTo(recordSource, role.state().node(), typeNames),
                        role.state().text().indent(role.state().node()));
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
        var editedText = Edits.apply(type.text(), type.node(), node -> replacementFor(type, node));
        var declarationText =
                Indent.stripContinuationLines(
                        CopyMethods.appendTo(editedText, type.node(), typeNames),
                        type.text().indent(type.node()));
        declarationText = RecordHeaderFormatter.joinRecordHeader(declarationText);
        var nestedSubtypes = packageLayout.nestedSubtypes(type.name());
        return withNestedSubtypes(
                withPermits(declarationText, type, nestedSubtypes), nestedSubtypes);
    }

    private Optional<String> replacementFor(Declared type, Node node) {

        if (node instanceof SimpleName name && isRecordConstructorName(type, name)) {
            var modifier = packageLayout.roleWithState(type).isPresent() ? "" : "public ";
            return typeNames.replace(name).map(constructorName -> modifier + constructorName);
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
        return Nodes.same(node, type.node())
                ? Optional.empty()
                : StoredFields.appendReader(type, node, typeNames)
                        .or(() -> typeNames.replace(node));
    }

    /// Returns whether `type` is a record and `name` is the identifier in one of its
    /// constructor declarations. The constructor must be made public if the copied record is
    /// public.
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

    /// Returns the declaration text with a `permits` clause if the sealed type has a subtype
    /// that is not nested in it, and without one otherwise.
    private String withPermits(
            String declarationText, Declared type, List<Declared> nestedSubtypes) {
        // An enum whose constants have bodies is implicitly sealed.
        if (!type.type().isSealed() || type.type().isEnum()) {
            return declarationText;
        }

        var nestedTypes =
                Stream.concat(
                                Arrays.stream(type.type().getDeclaredClasses()),
                                nestedSubtypes.stream().map(Declared::type))
                        .collect(Collectors.toSet());
        var permittedTypes = Arrays.asList(type.type().getPermittedSubclasses());
        if (nestedTypes.containsAll(permittedTypes)) {
            return withPermitsClause(declarationText, "");
        }
        var permittedNames =
                permittedTypes.stream()
                        .map(packageLayout::qualifiedName)
                        .flatMap(Optional::stream)
                        .map(name -> name.substring(packageLayout.basePackage().length() + 1))
                        .collect(Collectors.joining(", "));
        return withPermitsClause(declarationText, "permits " + permittedNames + " ");
    }

    /// Replaces the `permits` clause of a sealed type's header, if any, with the given text.
    private static String withPermitsClause(String declaration, String clause) {
        var tokens = Tokens.significant(declaration);
        var brace = tokens.stream().filter(token -> token.is("{")).findFirst().orElseThrow();
        var end =
                tokens.stream()
                        .filter(token -> token.is("{") || token.is("permits"))
                        .findFirst()
                        .orElseThrow();
        var header = declaration.substring(0, end.begin());
        var endsWithComment = Tokens.masked(header).stripTrailing().endsWith("#");
        return (endsWithComment ? header : header.stripTrailing() + " ")
                + clause
                + declaration.substring(brace.begin());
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

    /// Joins a record header onto one line if it fits after its annotations were removed.
    private static final class RecordHeaderFormatter {

        private static final int MAX_LINE_WIDTH = 100;

        private static final Pattern RECORD_HEADER =
                Pattern.compile("\\Arecord \\w+(<[^(]*>)?\\(([^()]*)\\)([^{]*)\\{", Pattern.DOTALL);

        private RecordHeaderFormatter() {}

        static String joinRecordHeader(String declaration) {
            var headerMatcher = RECORD_HEADER.matcher(Tokens.masked(declaration));
            if (!headerMatcher.find() || headerMatcher.group().contains("#")) {
                return declaration;
            }
            var joinedHeader =
                    headerMatcher.group().replaceAll("\\s*\n\\s*", " ").replace("( ", "(");
            return joinedHeader.length() + "public ".length() <= MAX_LINE_WIDTH
                    ? joinedHeader + declaration.substring(headerMatcher.end())
                    : declaration;
        }
    }
}
