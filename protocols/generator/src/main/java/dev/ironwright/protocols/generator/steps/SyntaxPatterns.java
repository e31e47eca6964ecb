package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Recognizes syntax patterns in actions, such as `skip(…)` and `to(…).send(…)`.
final class SyntaxPatterns {

    private static final Set<String> OUTCOME_FACTORY_NAMES = Set.of("to", "skip", "stay", "oneOf");

    private SyntaxPatterns() {}

    /// A parsed call to `send` or `broadcast`.
    record SendCall(String methodName, Expression recipient, Expression message) {}

    /// A parsed `to(next)` call and the sends chained to it.
    record MoveCall(Expression nextState, List<SendCall> sends) {}

    static Expression stripParentheses(Expression expression) {
        return expression instanceof EnclosedExpr parenthesized
                ? stripParentheses(parenthesized.getInner())
                : expression;
    }

    static boolean isNameExpression(Node node, String name) {
        return node instanceof NameExpr nameExpression
                && nameExpression.getNameAsString().equals(name);
    }

    static boolean isNameExpression(Node node, Optional<String> name) {
        return name.isPresent() && isNameExpression(node, name.get());
    }

    /// True for a call such as `skip(…)` or `Outcome.to(…)`.
    static boolean isOutcomeFactory(MethodCallExpr call) {
        var scope = call.getScope();
        return OUTCOME_FACTORY_NAMES.contains(call.getNameAsString())
                && (isCallOnThis(call) || isNameExpression(scope.orElseThrow(), "Outcome"));
    }

    static boolean isOutcomeFactory(Expression expression, String name) {
        return expression instanceof MethodCallExpr call
                && isOutcomeFactory(call)
                && call.getNameAsString().equals(name);
    }

    /// True for a call of a method of the same object: `f(…)` or `this.f(…)`.
    static boolean isCallOnThis(MethodCallExpr call) {
        return call.getScope().isEmpty() || call.getScope().get() instanceof ThisExpr;
    }

    /// Parses a chain such as `to(…).send(…).broadcast(…)`.
    static Optional<MoveCall> parseMove(Expression expression) {
        if (!(stripParentheses(expression) instanceof MethodCallExpr call)) {
            return Optional.empty();
        }
        if (isOutcomeFactory(call, "to") && call.getArguments().size() == 1) {
            return Optional.of(new MoveCall(call.getArgument(0), List.of()));
        }
        var methodName = call.getNameAsString();
        if (call.getArguments().size() != 2
                || call.getScope().isEmpty()
                || !(methodName.equals("send") || methodName.equals("broadcast"))) {
            return Optional.empty();
        }
        return parseMove(call.getScope().get())
                .map(move -> {
                    var sends = new ArrayList<>(move.sends());
                    sends.add(new SendCall(methodName, call.getArgument(0), call.getArgument(1)));
                    return new MoveCall(move.nextState(), sends);
                });
    }

    /// Returns the name in `x.name` or `x.name()`, if `x` is the given variable.
    static Optional<String> accessedMemberName(Node node, Optional<String> variableName) {
        if (node instanceof FieldAccessExpr fieldAccess
                && isNameExpression(fieldAccess.getScope(), variableName)) {
            return Optional.of(fieldAccess.getNameAsString());
        }
        return node instanceof MethodCallExpr call
                        && call.getArguments().isEmpty()
                        && call.getScope()
                                .filter(scope -> isNameExpression(scope, variableName))
                                .isPresent()
                ? Optional.of(call.getNameAsString())
                : Optional.empty();
    }

    /// Returns the name in `this.name`, `name()` or `this.name()`.
    static Optional<String> thisMemberName(Node node) {
        if (node instanceof FieldAccessExpr fieldAccess
                && fieldAccess.getScope() instanceof ThisExpr) {
            return Optional.of(fieldAccess.getNameAsString());
        }
        return node instanceof MethodCallExpr call
                        && call.getArguments().isEmpty()
                        && isCallOnThis(call)
                ? Optional.of(call.getNameAsString())
                : Optional.empty();
    }

    /// Returns the node's nearest ancestor of the given class.
    static <T> Optional<T> findAncestor(Node node, Class<T> ancestorClass) {
        return node.getParentNode()
                .flatMap(parent ->
                        ancestorClass.isInstance(parent)
                                ? Optional.of(ancestorClass.cast(parent))
                                : findAncestor(parent, ancestorClass));
    }

    /// Returns whether the type has this simple name, ignoring any qualifier.
    static boolean hasSimpleName(Type type, String name) {
        return type instanceof ClassOrInterfaceType classType
                && classType.getNameAsString().equals(name);
    }
}
