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
record Inlining(ModelSource model, Role role) {

    /// A method to inline and the argument for each of its parameters.
    record Inlined(MethodDeclaration method, Map<Parameter, Expression> arguments) {

        boolean returnsOutcome() {
            return HelperMethods.returnsOutcome(method);
        }
    }

    Optional<Inlined> of(Expression start) {
        var state =
                SyntaxPatterns.parseMove(start)
                        .filter(move -> move.sends().isEmpty())
                        .map(move -> SyntaxPatterns.stripParentheses(move.next()));
        return role.hasFields() && state.isPresent()
                ? call(state.get()).filter(inlinedCall -> !inlinedCall.returnsOutcome())
                : call(SyntaxPatterns.stripParentheses(start)).filter(Inlined::returnsOutcome);
    }

    private Optional<Inlined> call(Expression expression) {
        return expression instanceof MethodCallExpr call ? of(call) : Optional.empty();
    }

    private Optional<Inlined> of(MethodCallExpr call) {
        var isProtocolMethod =
                call.getScope()
                        .map(scope -> SyntaxPatterns.isName(scope, model.protocol().name()))
                        .orElse(true);
        return model.protocol()
                .method(call.getNameAsString())
                .filter(_ -> isProtocolMethod)
                .filter(method ->
                        HelperMethods.returnsOutcome(method)
                                || SyntaxPatterns.isType(method.getType(), role.state().name()))
                .filter(method -> method.getParameters().size() == call.getArguments().size())
                .map(method -> new Inlined(method, arguments(method, call)))
                .filter(inlinedCall -> hasNoShadowing(inlinedCall, call));
    }

    private static Map<Parameter, Expression> arguments(
            MethodDeclaration method, MethodCallExpr call) {
        var arguments = new LinkedHashMap<Parameter, Expression>();
        for (int i = 0; i < call.getArguments().size(); i++) {
            arguments.put(method.getParameter(i), call.getArgument(i));
        }
        return arguments;
    }

    /// Returns whether the method can be inlined without a name clash, that is, whether it
    /// declares no variable that has the same name as one used in the call's arguments.
    private static boolean hasNoShadowing(Inlined inlinedCall, MethodCallExpr call) {
        var usedNames = new HashSet<String>();
        call.getArguments()
                .forEach(argument ->
                        argument.walk(
                                NameExpr.class, name -> usedNames.add(name.getNameAsString())));
        inlinedCall
                .arguments()
                .forEach((parameter, argument) -> {
                    if (SyntaxPatterns.isName(argument, parameter.getNameAsString())) {
                        usedNames.remove(parameter.getNameAsString());
                    }
                });
        return Names.declaredIn(inlinedCall.method()).stream().noneMatch(usedNames::contains);
    }
}
