package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import java.util.List;

/// Selects the members of a state record that are copied unchanged to the generated host:
/// nested types, and static members that do not refer to the record's type.
public final class HostMembers {

    private HostMembers() {}

    public static List<BodyDeclaration<?>> of(Role role) {
        return role.hasFields()
                ? role.state().node().getMembers().stream()
                        .filter(member -> isCopiedToHost(member, role.state().name()))
                        .toList()
                : List.of();
    }

    static boolean has(Role role, String name) {
        return of(role).stream().anyMatch(member -> declares(member, name));
    }

    /// Returns whether the member declares the name.
    public static boolean declares(BodyDeclaration<?> member, String name) {
        return switch (member) {
            case MethodDeclaration method -> method.getNameAsString().equals(name);
            case TypeDeclaration<?> type -> type.getNameAsString().equals(name);
            case FieldDeclaration field ->
                    field.getVariables().stream().anyMatch(v -> v.getNameAsString().equals(name));
            default -> false;
        };
    }

    private static boolean isCopiedToHost(BodyDeclaration<?> member, String state) {
        return switch (member) {
            case TypeDeclaration<?> _ -> true;
            case MethodDeclaration method -> method.isStatic() && !mentionsType(method, state);
            case FieldDeclaration field -> field.isStatic() && !mentionsType(field, state);
            default -> false;
        };
    }

    private static boolean mentionsType(Node code, String state) {
        return code.findFirst(
                                ClassOrInterfaceType.class,
                                type -> type.getNameAsString().equals(state))
                        .isPresent()
                || code.findFirst(NameExpr.class, name -> SyntaxPatterns.isName(name, state))
                        .isPresent();
    }
}
