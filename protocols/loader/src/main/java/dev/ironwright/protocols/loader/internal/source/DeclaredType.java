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
/// @param name the binary name, as returned by [Class#getName]
public record DeclaredType(String name, ParsedFile in, TypeDeclaration<?> tree) {

    /// Returns the lines of the type, including its doc comment.
    public Span span() {
        var firstLine = DocComment.firstLine(in.file().lines(), ParsedFile.lineOf(tree));
        return new Span(in.file(), firstLine, lastLineOf(tree));
    }

    /// The text of its doc comment.
    public Optional<String> doc() {
        return DocComment.textAbove(in.file().lines(), ParsedFile.lineOf(tree));
    }

    /// The lines of the member with this name: a component, field, method or constant.
    public Optional<Span> span(String member) {
        return member(member)
                .map(node -> new Span(in.file(), ParsedFile.lineOf(node), lastLineOf(node)));
    }

    /// Returns the line of a member's name, or of the type's name if there is no such member.
    public int lineOfName(String member) {
        var node = member(member).orElse(tree);
        return ParsedFile.lineOf(
                node instanceof NodeWithSimpleName<?> named ? named.getName() : node);
    }

    /// Returns the declaration of a member. Record components and enum constants take
    /// precedence over members of the body.
    private Optional<Node> member(String name) {
        var header =
                switch (tree) {
                    case RecordDeclaration record -> record.getParameters().stream();
                    case EnumDeclaration constants -> constants.getEntries().stream();
                    default -> Stream.<Node>empty();
                };
        var body = tree.getMembers().stream().flatMap(DeclaredType::namedNodes);
        return Stream.<Node>concat(header, body)
                .filter(node ->
                        node instanceof NodeWithSimpleName<?> n && n.getNameAsString().equals(name))
                .findFirst();
    }

    /// Returns the syntax nodes that give a member its name. A field declaration has one for
    /// each variable. A constructor has none, because class files call it `<init>`.
    private static Stream<? extends Node> namedNodes(BodyDeclaration<?> member) {
        return switch (member) {
            case FieldDeclaration field -> field.getVariables().stream();
            case ConstructorDeclaration _ -> Stream.empty();
            default -> Stream.of(member);
        };
    }

    private static int lastLineOf(Node node) {
        return node.getEnd().map(end -> end.line).orElse(0);
    }
}
