package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.Set;
import java.util.TreeSet;

/// Finds helper method parameters that always receive the acting host's state or `Local`. The
/// generated method reads the host's fields instead.
///
/// @param stateTypeName the simple name of the state type
record ImplicitParameters(Declared action, String stateTypeName) {

    /// Returns the indexes of those parameters.
    Set<Integer> indexesIn(MethodDeclaration method) {
        var droppedIndexes = new TreeSet<Integer>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            if (isImplicitParameter(method, i, new TreeSet<>())) {
                droppedIndexes.add(i);
            }
        }
        return droppedIndexes;
    }

    private boolean isImplicitParameter(
            MethodDeclaration method, int parameterIndex, Set<String> visitedParameters) {
        var type = method.getParameter(parameterIndex).getType();
        var isStateOrLocal =
                SyntaxPatterns.hasSimpleName(type, stateTypeName)
                        || SyntaxPatterns.hasSimpleName(type, "Local");
        if (!isStateOrLocal || hasMethodReference(method)) {
            return false;
        }
        if (!visitedParameters.add(method.getNameAsString() + "/" + parameterIndex)) {
            return true;
        }
        return action.node().findAll(MethodCallExpr.class).stream()
                .filter(call -> SyntaxPatterns.isCallOnThis(call) && isCallOf(call, method))
                .allMatch(call ->
                        passesImplicitArgument(
                                call, parameterIndex, type.toString(), visitedParameters));
    }

    private static boolean isCallOf(MethodCallExpr call, MethodDeclaration method) {
        return call.getNameAsString().equals(method.getNameAsString());
    }

    private boolean hasMethodReference(MethodDeclaration method) {
        return action.node().findAll(MethodReferenceExpr.class).stream()
                .anyMatch(reference -> reference.getIdentifier().equals(method.getNameAsString()));
    }

    private boolean passesImplicitArgument(
            MethodCallExpr call,
            int parameterIndex,
            String typeName,
            Set<String> visitedParameters) {
        return call.getArguments().size() > parameterIndex
                && SyntaxPatterns.findAncestor(call, MethodDeclaration.class)
                        .filter(caller ->
                                isImplicitArgument(
                                        caller,
                                        call.getArgument(parameterIndex),
                                        typeName,
                                        visitedParameters))
                        .isPresent();
    }

    private boolean isImplicitArgument(
            MethodDeclaration caller,
            Expression argument,
            String typeName,
            Set<String> visitedParameters) {
        if (!(argument instanceof NameExpr name)) {
            return false;
        }
        for (int i = 0; i < caller.getParameters().size(); i++) {
            var parameter = caller.getParameter(i);
            if (parameter.getNameAsString().equals(name.getNameAsString())) {
                return parameter.getType().toString().equals(typeName)
                        && (caller.getNameAsString().equals("step")
                                || isImplicitParameter(caller, i, visitedParameters));
            }
        }
        return false;
    }
}
