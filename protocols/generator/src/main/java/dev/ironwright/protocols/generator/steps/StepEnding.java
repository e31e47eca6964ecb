package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;

import dev.ironwright.protocols.generator.source.Indent;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Rewrites an action's returned outcome into field updates, sends and a `Step` result.
final class StepEnding implements ReturnRewriter.Ending {

    private final Rewriter rewriter;
    private final Reads reads;
    private final Changes changes;
    private final String choice;

    /// @param choice the name of the `Choice` parameter, or `Choice.NONE` if there is none
    StepEnding(Rewriter rewriter, Reads reads, String choice) {
        this.rewriter = rewriter;
        this.reads = reads;
        this.changes = new Changes(rewriter, reads);
        this.choice = choice;
    }

    @Override
    public Optional<String> expression(Expression result) {
        if (result instanceof MethodCallExpr call) {
            if (SyntaxPatterns.isOutcomeFactory(result, "skip")) {
                return Optional.of(
                        stepFactoryCall(
                                "skipped(" + rewriter.arguments(call.getArguments()) + ")"));
            }
            if (SyntaxPatterns.isOutcomeFactory(result, "stay")) {
                return Optional.of(stepFactoryCall("taken()"));
            }
            return rewriter.helpers().rewriteOutcomeCall(call, rewriter, choice);
        }
        return Optional.empty();
    }

    @Override
    public List<String> statements(Expression result, Exit exit, ReturnRewriter returnRewriter) {
        var resultExpression = expression(result);
        if (resultExpression.isPresent()) {
            return exit.statements(resultExpression.get());
        }
        var move = SyntaxPatterns.parseMove(result);
        if (move.isPresent()) {
            return convertMove(move.get(), exit);
        }
        return SyntaxPatterns.isOutcomeFactory(result, "oneOf")
                        && ((MethodCallExpr) result).getArguments().size() == 2
                ? convertBinaryChoice((MethodCallExpr) result, exit, returnRewriter)
                : callPerform(result, exit);
    }

    @Override
    public boolean isInlined(ExpressionStmt variable) {
        return rewriter.scope().role().hasFields() && StateVariableInliner.isDeclaration(variable);
    }

    private List<String> convertMove(SyntaxPatterns.Move move, Exit exit) {
        var change = changes.toFieldUpdates(move.next());
        var fieldsReadBySends = new HashSet<String>();
        var sends = new ArrayList<String>();
        for (var send : move.sends()) {
            fieldsReadBySends.addAll(reads.of(send.to()));
            fieldsReadBySends.addAll(reads.of(send.message()));
            sends.add(sendStatement(send));
        }
        // Send first if the messages read fields that the step modifies.
        var sendsFirst = change.modifiesAny(fieldsReadBySends);
        var lines = new ArrayList<String>();
        lines.addAll(sendsFirst ? sends : change.lines());
        lines.addAll(sendsFirst ? change.lines() : sends);
        lines.addAll(exit.statements(stepFactoryCall("taken()")));
        return lines;
    }

    private String stepFactoryCall(String call) {
        return rewriter.helpers().types().runtime("Step") + "." + call;
    }

    private String sendStatement(SyntaxPatterns.Send send) {
        rewriter.helpers().emitted().sends = true;
        var scope = rewriter.scope();
        return "%s.%s(%s);"
                .formatted(
                        scope.field(scope.role().out()),
                        send.method(),
                        rewriter.arguments(List.of(send.to(), send.message())));
    }

    private List<String> convertBinaryChoice(
            MethodCallExpr oneOf, Exit exit, ReturnRewriter returnRewriter) {
        var lines = new ArrayList<String>();
        var firstAlternative = returnRewriter.convertResult(oneOf.getArgument(0), exit);
        lines.add("if (%s.among(2) == 0) %s".formatted(choice, Indent.braced(firstAlternative)));
        lines.addAll(returnRewriter.convertResult(oneOf.getArgument(1), exit));
        return lines;
    }

    private List<String> callPerform(Expression result, Exit exit) {
        rewriter.helpers().requirePerformMethod();
        return exit.statements("perform(%s, %s)".formatted(rewriter.text(result), choice));
    }
}
