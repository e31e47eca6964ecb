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
/// @param state the simple name of the state type
record ImplicitParameters(Declared action, String state) {

    /// Returns the indexes of those parameters.
    Set<Integer> of(MethodDeclaration method) {
        var droppedIndexes = new TreeSet<Integer>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            if (isImplicit(method, i, new TreeSet<>())) {
                droppedIndexes.add(i);
            }
        }
        return droppedIndexes;
    }

    private boolean isImplicit(MethodDeclaration method, int index, Set<String> visited) {
        var type = method.getParameter(index).getType();
        var isStateOrLocal =
                SyntaxPatterns.isType(type, state) || SyntaxPatterns.isType(type, "Local");
        if (!isStateOrLocal || hasMethodReference(method)) {
            return false;
        }
        if (!visited.add(method.getNameAsString() + "/" + index)) {
            return true;
        }
        return action.node().findAll(MethodCallExpr.class).stream()
                .filter(call -> SyntaxPatterns.isCallOnThis(call) && isCallOf(call, method))
                .allMatch(call -> passesImplicitArgument(call, index, type.toString(), visited));
    }

    private static boolean isCallOf(MethodCallExpr call, MethodDeclaration method) {
        return call.getNameAsString().equals(method.getNameAsString());
    }

    private boolean hasMethodReference(MethodDeclaration method) {
        return action.node().findAll(MethodReferenceExpr.class).stream()
                .anyMatch(reference -> reference.getIdentifier().equals(method.getNameAsString()));
    }

    private boolean passesImplicitArgument(
            MethodCallExpr call, int index, String type, Set<String> visited) {
        return call.getArguments().size() > index
                && SyntaxPatterns.ancestor(call, MethodDeclaration.class)
                        .filter(caller ->
                                isImplicitArgument(caller, call.getArgument(index), type, visited))
                        .isPresent();
    }

    private boolean isImplicitArgument(
            MethodDeclaration caller, Expression argument, String type, Set<String> visited) {
        if (!(argument instanceof NameExpr name)) {
            return false;
        }
        for (int i = 0; i < caller.getParameters().size(); i++) {
            var parameter = caller.getParameter(i);
            if (parameter.getNameAsString().equals(name.getNameAsString())) {
                return parameter.getType().toString().equals(type)
                        && (caller.getNameAsString().equals("step")
                                || isImplicit(caller, i, visited));
            }
        }
        return false;
    }
}
