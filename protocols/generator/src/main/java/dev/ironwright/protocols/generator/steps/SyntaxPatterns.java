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

    private static final Set<String> OUTCOME_FACTORIES = Set.of("to", "skip", "stay", "oneOf");

    private SyntaxPatterns() {}

    /// A parsed call to `send` or `broadcast`.
    record Send(String method, Expression to, Expression message) {}

    /// A parsed `to(next)` call and the sends chained to it.
    record Move(Expression next, List<Send> sends) {}

    static Expression stripParentheses(Expression expression) {
        return expression instanceof EnclosedExpr enclosed
                ? stripParentheses(enclosed.getInner())
                : expression;
    }

    static boolean isName(Node node, String name) {
        return node instanceof NameExpr it && it.getNameAsString().equals(name);
    }

    static boolean isName(Node node, Optional<String> name) {
        return name.isPresent() && isName(node, name.get());
    }

    /// True for a call such as `skip(…)` or `Outcome.to(…)`.
    static boolean isOutcomeFactory(MethodCallExpr call) {
        var scope = call.getScope();
        return OUTCOME_FACTORIES.contains(call.getNameAsString())
                && (isCallOnThis(call) || isName(scope.orElseThrow(), "Outcome"));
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
    static Optional<Move> parseMove(Expression expression) {
        if (!(stripParentheses(expression) instanceof MethodCallExpr call)) {
            return Optional.empty();
        }
        if (isOutcomeFactory(call, "to") && call.getArguments().size() == 1) {
            return Optional.of(new Move(call.getArgument(0), List.of()));
        }
        var name = call.getNameAsString();
        if (call.getArguments().size() != 2
                || call.getScope().isEmpty()
                || !(name.equals("send") || name.equals("broadcast"))) {
            return Optional.empty();
        }
        return parseMove(call.getScope().get())
                .map(move -> {
                    var sends = new ArrayList<>(move.sends());
                    sends.add(new Send(name, call.getArgument(0), call.getArgument(1)));
                    return new Move(move.next(), sends);
                });
    }

    /// Returns the name in `x.name` or `x.name()`, if `x` is the given variable.
    static Optional<String> memberOf(Node node, Optional<String> variable) {
        if (node instanceof FieldAccessExpr access && isName(access.getScope(), variable)) {
            return Optional.of(access.getNameAsString());
        }
        return node instanceof MethodCallExpr call
                        && call.getArguments().isEmpty()
                        && call.getScope().filter(scope -> isName(scope, variable)).isPresent()
                ? Optional.of(call.getNameAsString())
                : Optional.empty();
    }

    /// Returns the name in `this.name`, `name()` or `this.name()`.
    static Optional<String> ownMember(Node node) {
        if (node instanceof FieldAccessExpr access && access.getScope() instanceof ThisExpr) {
            return Optional.of(access.getNameAsString());
        }
        return node instanceof MethodCallExpr call
                        && call.getArguments().isEmpty()
                        && isCallOnThis(call)
                ? Optional.of(call.getNameAsString())
                : Optional.empty();
    }

    /// Returns the node's nearest ancestor of the given class.
    static <T> Optional<T> ancestor(Node node, Class<T> kind) {
        return node.getParentNode()
                .flatMap(parent ->
                        kind.isInstance(parent)
                                ? Optional.of(kind.cast(parent))
                                : ancestor(parent, kind));
    }

    /// Returns whether the type has this simple name, ignoring any qualifier.
    static boolean isType(Type type, String name) {
        return type instanceof ClassOrInterfaceType classType
                && classType.getNameAsString().equals(name);
    }
}
