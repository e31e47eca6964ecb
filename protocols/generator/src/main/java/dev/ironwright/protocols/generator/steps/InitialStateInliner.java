package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;

import dev.ironwright.protocols.generator.source.ModelSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds a call that can be inlined in a host's initial-state expression, such as `idle` in
/// `to(idle(at.index(), bounds))`.
record InitialStateInliner(ModelSource model, Role role) {

    /// A method to inline and the argument for each of its parameters.
    record InlinedCall(MethodDeclaration method, List<SetupSlice.Binding> bindings) {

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
        return model.protocol()
                .target(call)
                .filter(method ->
                        HelperMethodConverter.returnsOutcome(method)
                                || SyntaxPatterns.isType(method.getType(), role.state()))
                .filter(method ->
                        !method.isGeneric()
                                && method.getParameters().stream().noneMatch(Parameter::isVarArgs))
                .map(method -> new InlinedCall(method, bindings(method, call)));
    }

    private static List<SetupSlice.Binding> bindings(
            MethodDeclaration method, MethodCallExpr call) {
        var bindings = new ArrayList<SetupSlice.Binding>();
        for (int i = 0; i < call.getArguments().size(); i++) {
            bindings.add(new SetupSlice.Binding(method.getParameter(i), call.getArgument(i)));
        }
        return bindings;
    }
}
