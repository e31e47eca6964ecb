package dev.ironwright.protocols.loader.internal.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.EnumDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.nodeTypes.NodeWithSimpleName;

import dev.ironwright.protocols.loader.Span;

import java.util.Optional;
import java.util.stream.Stream;

/// A type declaration in a parsed source file.
///
/// @param binaryName the binary name, as returned by [Class#getName]
public record DeclaredType(
        String binaryName, ParsedFile parsedFile, TypeDeclaration<?> declaration) {

    /// Returns the lines of the type, including its doc comment.
    public Span lineSpan() {
        var firstLine =
                DocComment.commentStartLine(
                        parsedFile.file().lines(), ParsedFile.lineOf(declaration));
        return new Span(parsedFile.file(), firstLine, lastLineOf(declaration));
    }

    /// The text of its doc comment.
    public Optional<String> docText() {
        return DocComment.commentTextAbove(
                parsedFile.file().lines(), ParsedFile.lineOf(declaration));
    }

    /// The lines of the member with this name: a component, field, method or constant.
    public Optional<Span> lineSpan(String memberName) {
        return findMember(memberName)
                .map(node ->
                        new Span(parsedFile.file(), ParsedFile.lineOf(node), lastLineOf(node)));
    }

    /// Returns the line of a member's name, or of the type's name if there is no such member.
    public int lineOfName(String memberName) {
        var node = findMember(memberName).orElse(declaration);
        return ParsedFile.lineOf(
                node instanceof NodeWithSimpleName<?> namedNode ? namedNode.getName() : node);
    }

    /// Returns the declaration of the member with this name, if any. Record components and
    /// enum constants are searched before fields, methods and nested types.
    private Optional<Node> findMember(String memberName) {
        var headerMembers =
                switch (declaration) {
                    case RecordDeclaration record -> record.getParameters().stream();
                    case EnumDeclaration enumDeclaration -> enumDeclaration.getEntries().stream();
                    default -> Stream.<Node>empty();
                };
        var bodyMembers = declaration.getMembers().stream().flatMap(DeclaredType::namedNodes);
        return Stream.<Node>concat(headerMembers, bodyMembers)
                .filter(node ->
                        node instanceof NodeWithSimpleName<?> namedNode
                                && namedNode.getNameAsString().equals(memberName))
                .findFirst();
    }

    /// Returns the syntax nodes by whose names a member can be looked up: each variable of a
    /// field declaration, or otherwise the member itself. Returns none for a constructor,
    /// because its name in class files is `<init>`.
    private static Stream<? extends Node> namedNodes(BodyDeclaration<?> member) {
        return switch (member) {
            case FieldDeclaration field -> field.getVariables().stream();
            case ConstructorDeclaration _ -> Stream.empty();
            default -> Stream.of(member);
        };
    }

    private static int lastLineOf(Node node) {
        return node.getEnd().map(endPosition -> endPosition.line).orElse(0);
    }
}
