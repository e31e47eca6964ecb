package dev.ironwright.protocols.loader.internal.lint;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.SuperExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.stmt.ReturnStmt;

import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.model.Mistake;

import java.util.stream.Stream;

/// Finds `equals` and `hashCode` methods that are based on object identity.
final class IdentityEqualsCheck {

    private IdentityEqualsCheck() {}

    static Stream<Mistake> findErrors(ParsedFile file) {
        return file.nodes(MethodDeclaration.class)
                .filter(method -> isEquals(method) || isHashCode(method))
                .filter(IdentityEqualsCheck::usesIdentity)
                .map(method -> error(file.siteOf(method.getName()), method.getNameAsString()));
    }

    static Mistake error(Mistake.Site site, String method) {
        return new Mistake(
                Mistake.Kind.IDENTITY_EQUALS,
                site,
                "a method uses object identity instead of comparing values: " + method,
                "Equal states would count as different, so the search"
                        + " would never end. Remove the method; records compare"
                        + " their components by default.");
    }

    private static boolean isEquals(MethodDeclaration method) {
        return method.getNameAsString().equals("equals") && method.getParameters().size() == 1;
    }

    private static boolean isHashCode(MethodDeclaration method) {
        return method.getNameAsString().equals("hashCode") && method.getParameters().isEmpty();
    }

    /// Returns true if the method calls `super.equals` or `super.hashCode`, or if its only
    /// `return` statement is a comparison such as `this == other`.
    private static boolean usesIdentity(MethodDeclaration method) {
        var returnedExpressions =
                method.findAll(ReturnStmt.class).stream()
                        .flatMap(returnStatement -> returnStatement.getExpression().stream())
                        .toList();
        return method.findAll(MethodCallExpr.class).stream()
                        .anyMatch(IdentityEqualsCheck::callsSuper)
                || (returnedExpressions.size() == 1
                        && comparesThis(returnedExpressions.getFirst()));
    }

    private static boolean callsSuper(MethodCallExpr call) {
        return call.getScope().filter(SuperExpr.class::isInstance).isPresent()
                && (call.getNameAsString().equals("equals")
                        || call.getNameAsString().equals("hashCode"));
    }

    private static boolean comparesThis(Expression expression) {
        return expression instanceof BinaryExpr binaryExpression
                && binaryExpression.getOperator() == BinaryExpr.Operator.EQUALS
                && (binaryExpression.getLeft() instanceof ThisExpr
                        || binaryExpression.getRight() instanceof ThisExpr);
    }
}
