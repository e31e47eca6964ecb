package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;

import dev.ironwright.protocols.generator.source.Indent;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Rewrites an action's returned outcome into field updates, sends and a `Step` result.
final class OutcomeConverter implements ReturnRewriter.ReturnConverter {

    private final ExpressionRewriter rewriter;
    private final FieldReadAnalyzer fieldReads;
    private final StateUpdateConverter updateConverter;
    private final String choiceExpression;

    /// @param choiceExpression the name of the `Choice` parameter, or `Choice.NONE` if there is
    ///     none
    OutcomeConverter(
            ExpressionRewriter rewriter, FieldReadAnalyzer fieldReads, String choiceExpression) {
        this.rewriter = rewriter;
        this.fieldReads = fieldReads;
        this.updateConverter = new StateUpdateConverter(rewriter, fieldReads);
        this.choiceExpression = choiceExpression;
    }

    @Override
    public Optional<String> toExpression(Expression returnedValue) {
        if (returnedValue instanceof MethodCallExpr call) {
            if (SyntaxPatterns.isOutcomeFactory(returnedValue, "skip")) {
                return Optional.of(
                        stepFactoryCall(
                                "skipped(" + rewriter.rewriteArguments(call.getArguments()) + ")"));
            }
            if (SyntaxPatterns.isOutcomeFactory(returnedValue, "stay")) {
                return Optional.of(stepFactoryCall("taken()"));
            }
            return rewriter.helperMethods().rewriteOutcomeCall(call, rewriter, choiceExpression);
        }
        return Optional.empty();
    }

    @Override
    public List<String> toStatements(
            Expression returnedValue, BranchExit branchExit, ReturnRewriter returnRewriter) {
        EvaluationOrder.requireIrrelevant(returnedValue);
        var resultExpression = toExpression(returnedValue);
        if (resultExpression.isPresent()) {
            return branchExit.statements(resultExpression.get());
        }
        var move = SyntaxPatterns.parseMove(returnedValue);
        if (move.isPresent()) {
            return convertMove(move.get(), branchExit);
        }
        return SyntaxPatterns.isOutcomeFactory(returnedValue, "oneOf")
                        && ((MethodCallExpr) returnedValue).getArguments().size() == 2
                ? convertBinaryChoice((MethodCallExpr) returnedValue, branchExit, returnRewriter)
                : callPerform(returnedValue, branchExit);
    }

    @Override
    public boolean isInlined(ExpressionStmt variableDeclaration) {
        return rewriter.scope().role().hasFields()
                && StateVariableInliner.isInlinedDeclaration(variableDeclaration);
    }

    @Override
    public Optional<List<String>> toFieldUpdates(ExpressionStmt statement) {
        return updateConverter.convertAssignment(statement).map(updates -> updates.lines());
    }

    private List<String> convertMove(SyntaxPatterns.MoveCall move, BranchExit branchExit) {
        var fieldUpdates = updateConverter.toFieldUpdates(move.nextState());
        var fieldsReadBySends = new HashSet<String>();
        var sendStatements = new ArrayList<String>();
        for (var send : move.sends()) {
            fieldsReadBySends.addAll(fieldReads.fieldsReadBy(send.recipient()));
            fieldsReadBySends.addAll(fieldReads.fieldsReadBy(send.message()));
            sendStatements.add(sendStatement(send));
        }
        // Send first if the messages read fields that the step modifies.
        var mustSendFirst = fieldUpdates.modifiesAny(fieldsReadBySends);
        var lines = new ArrayList<String>();
        if (mustSendFirst && sharesModifiedVariable(move)) {
            lines.addAll(updateConverter.toUpdatesAround(move.nextState(), sendStatements));
        } else {
            lines.addAll(mustSendFirst ? sendStatements : fieldUpdates.lines());
            lines.addAll(mustSendFirst ? fieldUpdates.lines() : sendStatements);
        }
        lines.addAll(branchExit.statements(stepFactoryCall("taken()")));
        return lines;
    }

    private static boolean sharesModifiedVariable(SyntaxPatterns.MoveCall move) {
        return EvaluationOrder.usesModifiedVariable(move.nextState())
                && move.sends().stream()
                        .flatMap(it -> Stream.of(it.recipient(), it.message()))
                        .anyMatch(EvaluationOrder::usesModifiedVariable);
    }

    private String stepFactoryCall(String callText) {
        return rewriter.helperMethods().typeNames().runtime("Step") + "." + callText;
    }

    private String sendStatement(SyntaxPatterns.SendCall send) {
        rewriter.helperMethods().currentEffects().sendsPackets = true;
        var scope = rewriter.scope();
        return "%s.%s(%s);"
                .formatted(
                        scope.fieldAccessText(scope.role().out()),
                        send.methodName(),
                        rewriter.rewriteArguments(List.of(send.recipient(), send.message())));
    }

    private List<String> convertBinaryChoice(
            MethodCallExpr oneOfCall, BranchExit branchExit, ReturnRewriter returnRewriter) {
        var lines = new ArrayList<String>();
        var firstAlternative = returnRewriter.convertResult(oneOfCall.getArgument(0), branchExit);
        lines.add(
                "if (%s.among(2) == 0) %s"
                        .formatted(choiceExpression, Indent.braced(firstAlternative)));
        lines.addAll(returnRewriter.convertResult(oneOfCall.getArgument(1), branchExit));
        return lines;
    }

    private List<String> callPerform(Expression returnedValue, BranchExit branchExit) {
        rewriter.helperMethods().requirePerformMethod();
        return branchExit.statements(
                "perform(%s, %s)".formatted(rewriter.rewrite(returnedValue), choiceExpression));
    }
}
