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

    static boolean hasMemberNamed(Role role, String name) {
        return of(role).stream().anyMatch(member -> declares(member, name));
    }

    /// Returns whether the member declares the name.
    public static boolean declares(BodyDeclaration<?> member, String name) {
        return switch (member) {
            case MethodDeclaration method -> method.getNameAsString().equals(name);
            case TypeDeclaration<?> type -> type.getNameAsString().equals(name);
            case FieldDeclaration field ->
                    field.getVariables().stream()
                            .anyMatch(variable -> variable.getNameAsString().equals(name));
            default -> false;
        };
    }

    private static boolean isCopiedToHost(BodyDeclaration<?> member, String stateTypeName) {
        return switch (member) {
            case TypeDeclaration<?> _ -> true;
            case MethodDeclaration method ->
                    method.isStatic() && !mentionsType(method, stateTypeName);
            case FieldDeclaration field -> field.isStatic() && !mentionsType(field, stateTypeName);
            default -> false;
        };
    }

    private static boolean mentionsType(Node syntaxNode, String stateTypeName) {
        return syntaxNode
                        .findFirst(
                                ClassOrInterfaceType.class,
                                type -> type.getNameAsString().equals(stateTypeName))
                        .isPresent()
                || syntaxNode
                        .findFirst(
                                NameExpr.class,
                                name -> SyntaxPatterns.isNameExpression(name, stateTypeName))
                        .isPresent();
    }
}
