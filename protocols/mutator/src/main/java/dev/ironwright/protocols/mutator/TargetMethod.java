package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.AssertStmt;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A method that is reachable from a model's actions, and is therefore a target for mutation.
record TargetMethod(
        SourceOffsets sourceOffsets, TypeDeclaration<?> declaringType, MethodDeclaration method) {

    /// Its type and name, such as `Accept.step`.
    String qualifiedName() {
        return declaringType.getNameAsString() + "." + method.getNameAsString();
    }

    /// Returns the nodes of this kind in the method, in source order. Assertions are skipped: like
    /// claims, they detect mutants and are not mutated.
    <N extends Node> List<N> findAll(Class<N> nodeClass) {
        return method.getBody().stream()
                .flatMap(body -> body.findAll(nodeClass).stream())
                .filter(node -> !isInAssertion(node))
                .toList();
    }

    private static boolean isInAssertion(Node node) {
        return node.stream(Node.TreeTraversal.PARENTS).anyMatch(AssertStmt.class::isInstance);
    }

    /// Returns the expression for the method's input of this record type: `this` or a
    /// parameter.
    Optional<String> inputExpressionOf(RecordDeclaration record) {
        var parameterNames =
                method.getParameters().stream()
                        .filter(parameter -> refersTo(parameter.getType().asString(), record))
                        .map(Parameter::getNameAsString);
        var thisReference =
                declaringType.equals(record) && !method.isStatic()
                        ? Stream.of("this")
                        : Stream.<String>of();
        return Stream.concat(thisReference, parameterNames).findFirst();
    }

    /// Returns true if a simple or qualified type name refers to the record.
    private static boolean refersTo(String typeName, RecordDeclaration record) {
        var qualifiedName = record.getFullyQualifiedName().orElseGet(record::getNameAsString);
        return ("." + qualifiedName).endsWith("." + typeName);
    }

    /// Returns true if the expression is the method's input: `this`, or a parameter of its
    /// return type.
    boolean isUnchangedInput(Expression expression) {
        return expression.isThisExpr()
                || expression.isNameExpr()
                        && method.getParameterByName(expression.asNameExpr().getNameAsString())
                                .filter(parameter -> isReturnType(parameter.getType().asString()))
                                .isPresent();
    }

    private boolean isReturnType(String parameterType) {
        return method.getType().asString().equals(parameterType);
    }
}
