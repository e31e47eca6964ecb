package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;

import dev.ironwright.protocols.generator.source.ModelSource;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Finds a call that can be inlined in a host's initial-state expression, such as `idle` in
/// `to(idle(at.index(), bounds))`.
record InitialStateInliner(ModelSource model, Role role) {

    /// A method to inline and the argument for each of its parameters.
    record InlinedCall(MethodDeclaration method, Map<Parameter, Expression> argumentsByParameter) {

        boolean returnsOutcome() {
            return HelperMethodConverter.returnsOutcome(method);
        }
    }

    Optional<InlinedCall> findInlinableCall(Expression initialStateExpression) {
        var nextState =
                SyntaxPatterns.parseMove(initialStateExpression)
                        .filter(move -> move.sends().isEmpty())
                        .map(move -> SyntaxPatterns.stripParentheses(move.nextState()));
        return role.hasFields() && nextState.isPresent()
                ? asInlinableCall(nextState.get())
                        .filter(inlinedCall -> !inlinedCall.returnsOutcome())
                : asInlinableCall(SyntaxPatterns.stripParentheses(initialStateExpression))
                        .filter(InlinedCall::returnsOutcome);
    }

    private Optional<InlinedCall> asInlinableCall(Expression expression) {
        return expression instanceof MethodCallExpr call
                ? findInlinableCall(call)
                : Optional.empty();
    }

    private Optional<InlinedCall> findInlinableCall(MethodCallExpr call) {
        var isProtocolMethod =
                call.getScope()
                        .map(scope ->
                                SyntaxPatterns.isNameExpression(scope, model.protocol().name()))
                        .orElse(true);
        return model.protocol()
                .method(call.getNameAsString())
                .filter(_ -> isProtocolMethod)
                .filter(method ->
                        HelperMethodConverter.returnsOutcome(method)
                                || SyntaxPatterns.hasSimpleName(
                                        method.getType(), role.state().name()))
                .filter(method -> method.getParameters().size() == call.getArguments().size())
                .map(method -> new InlinedCall(method, argumentsByParameter(method, call)))
                .filter(inlinedCall -> hasNoShadowing(inlinedCall, call));
    }

    private static Map<Parameter, Expression> argumentsByParameter(
            MethodDeclaration method, MethodCallExpr call) {
        var argumentsByParameter = new LinkedHashMap<Parameter, Expression>();
        for (int i = 0; i < call.getArguments().size(); i++) {
            argumentsByParameter.put(method.getParameter(i), call.getArgument(i));
        }
        return argumentsByParameter;
    }

    /// Returns whether the method can be inlined without a name clash, that is, whether it
    /// declares no variable that has the same name as one used in the call's arguments.
    private static boolean hasNoShadowing(InlinedCall inlinedCall, MethodCallExpr call) {
        var usedNames = new HashSet<String>();
        call.getArguments()
                .forEach(argument ->
                        argument.walk(
                                NameExpr.class, name -> usedNames.add(name.getNameAsString())));
        inlinedCall
                .argumentsByParameter()
                .forEach((parameter, argument) -> {
                    if (SyntaxPatterns.isNameExpression(argument, parameter.getNameAsString())) {
                        usedNames.remove(parameter.getNameAsString());
                    }
                });
        return Names.variablesDeclaredIn(inlinedCall.method()).stream()
                .noneMatch(usedNames::contains);
    }
}
