package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;

import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A call of `Setup.hosts`, made by the protocol's `setup` method or by a method that it calls.
///
/// @param path the calls that lead to it, starting with one in `setup` and ending with itself
public record HostsCall(List<MethodCallExpr> path) {

    /// Returns the calls that add hosts of the role, in source order.
    public static List<HostsCall> of(ModelSource model, Role role) {
        return find(model, model.setup(), List.of())
                .filter(call ->
                        call.argument(0) instanceof ClassExpr literal
                                && SyntaxPatterns.isType(literal.getType(), role.state()))
                .toList();
    }

    private static Stream<HostsCall> find(
            ModelSource model, MethodDeclaration method, List<MethodCallExpr> callers) {
        var isRecursive = callers.stream().anyMatch(method::isAncestorOf);
        return method.findAll(MethodCallExpr.class, _ -> !isRecursive).stream()
                .flatMap(call -> {
                    var path = Stream.concat(callers.stream(), Stream.of(call)).toList();
                    return Symbols.isApi(call, "Setup.hosts")
                            ? Stream.of(new HostsCall(path))
                            : callee(model, call).stream()
                                    .flatMap(calledMethod -> find(model, calledMethod, path));
                });
    }

    /// Returns the declaration of the called method, if that method may call `Setup.hosts`.
    /// This is assumed of every method of the model that depends on the model checker's API.
    private static Optional<MethodDeclaration> callee(ModelSource model, MethodCallExpr call) {
        var isSuperCall = call.getScope().filter(Expression::isSuperExpr).isPresent();
        return Symbols.of(call)
                .map(method -> isSuperCall ? method : model.implementation(method))
                .filter(method -> CheckerOnly.cause(method).isPresent())
                .flatMap(Symbol::declaration)
                .map(MethodDeclaration.class::cast);
    }

    /// Returns the method that makes the call at this index of the path.
    MethodDeclaration caller(int index) {
        return SyntaxPatterns.findAncestor(path.get(index), MethodDeclaration.class).orElseThrow();
    }

    /// Returns the function that computes a host's initial state.
    Expression startFunction() {
        return argument(2);
    }

    /// Returns the name of the bound that is passed as the number of hosts, if any.
    public Optional<String> countBound() {
        return path.getLast().getArgument(1) instanceof MethodCallExpr count
                        && count.getScope()
                                .map(this::value)
                                .filter(receiver ->
                                        SyntaxPatterns.isVariable(
                                                receiver, Symbols.of(caller(0).getParameter(0))))
                                .isPresent()
                ? Optional.of(count.getNameAsString())
                : Optional.empty();
    }

    private Expression argument(int index) {
        return value(path.getLast().getArgument(index));
    }

    /// If the expression is a local variable or parameter that is never reassigned, returns
    /// its initializer or argument, resolved recursively. Otherwise returns the expression
    /// without enclosing parentheses.
    private Expression value(Expression expression) {
        var unwrapped = SyntaxPatterns.stripParentheses(expression);
        return Symbols.of(unwrapped)
                .filter(variable ->
                        variable.isLocalVariable() && !SyntaxPatterns.isReassigned(variable))
                .flatMap(Symbol::declaration)
                .flatMap(declaration ->
                        declaration instanceof VariableDeclarator variable
                                ? variable.getInitializer()
                                : argumentFor(declaration))
                .map(this::value)
                .orElse(unwrapped);
    }

    /// Returns the argument for a parameter of one of the methods on the path.
    Optional<Expression> argumentFor(Node parameter) {
        for (int i = 1; i < path.size(); i++) {
            var parameters = caller(i).getParameters();
            for (int j = 0; j < parameters.size(); j++) {
                if (Nodes.same(parameters.get(j), parameter) && !parameters.get(j).isVarArgs()) {
                    return Optional.of(path.get(i - 1).getArgument(j));
                }
            }
        }
        return Optional.empty();
    }
}
