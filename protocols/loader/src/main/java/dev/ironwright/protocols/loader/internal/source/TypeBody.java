package dev.ironwright.protocols.loader.internal.source;

import com.github.javaparser.JavaToken;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.nodeTypes.NodeWithImplements;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The offsets of a type's braces in its file, for code that inserts members.
public final class TypeBody {

    private final TypeDeclaration<?> declaration;

    private TypeBody(TypeDeclaration<?> declaration) {
        this.declaration = declaration;
    }

    /// Returns the body of the type with these lines. Of several, it prefers one that implements
    /// an interface, as a protocol does.
    public static TypeBody at(Span lines) {
        var candidates =
                ParsedFile.of(lines.file()).declaredTypes().stream()
                        .filter(it -> it.lineSpan().equals(lines))
                        .map(DeclaredType::declaration)
                        .toList();
        return new TypeBody(
                candidates.stream()
                        .filter(TypeBody::implementsAnInterface)
                        .findFirst()
                        .orElseGet(candidates::getFirst));
    }

    /// Returns the types of a file that have this simple name.
    public static List<TypeBody> named(SourceFile file, String name) {
        return ParsedFile.of(file).declaredTypes().stream()
                .map(DeclaredType::declaration)
                .filter(it -> it.getNameAsString().equals(name))
                .map(TypeBody::new)
                .toList();
    }

    public int nameOffset() {
        return offsetOf(declaration.getName().getTokenRange().orElseThrow().getBegin());
    }

    /// Returns the text that, at [#supertypesEnd], precedes the name of a further interface.
    public String interfacePrefix() {
        if (declaration instanceof ClassOrInterfaceDeclaration it && it.isInterface()) {
            return it.getExtendedTypes().isEmpty() ? " extends " : ", ";
        }
        return implementsAnInterface(declaration) ? ", " : " implements ";
    }

    /// Returns the offset after the last supertype, or after the place where it would begin.
    public int supertypesEnd() {
        var last = declaration.getName().getTokenRange().orElseThrow().getEnd();
        int depth = 0;
        for (var token = last;
                depth > 0 || !Set.of("{", "permits").contains(token.getText());
                token = token.getNextToken().orElseThrow()) {
            depth += token.getText().equals("(") ? 1 : token.getText().equals(")") ? -1 : 0;
            if (!token.getCategory().isWhitespaceOrComment()) {
                last = token;
            }
        }
        return offsetOf(last) + last.getText().length();
    }

    private static boolean implementsAnInterface(TypeDeclaration<?> type) {
        return type instanceof NodeWithImplements<?> it && it.getImplementedTypes().isNonEmpty();
    }

    public Optional<TypeBody> nested(String name) {
        for (var member : declaration.getMembers()) {
            if (member instanceof TypeDeclaration<?> type && type.getNameAsString().equals(name)) {
                return Optional.of(new TypeBody(type));
            }
        }
        return Optional.empty();
    }

    public int openingBrace() {
        var token = declaration.getName().getTokenRange().orElseThrow().getEnd();
        while (!token.getText().equals("{")) {
            token = token.getNextToken().orElseThrow();
        }
        return offsetOf(token);
    }

    public int closingBrace() {
        return offsetOf(declaration.getTokenRange().orElseThrow().getEnd());
    }

    private static int offsetOf(JavaToken token) {
        int offset = 0;
        for (var earlier = token.getPreviousToken();
                earlier.isPresent();
                earlier = earlier.get().getPreviousToken()) {
            offset += earlier.get().getText().length();
        }
        return offset;
    }
}
