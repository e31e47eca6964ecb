package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.Statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Creates mutants by removing guards, such as `if (…) return skip(…);` or `if (…) return
/// this;`, and by removing single operands of `&&` and `||` conditions.
final class GuardMutations {

    private static final Set<String> NO_CHANGE_METHODS = Set.of("skip", "stay");

    private GuardMutations() {}

    static Stream<Edit> in(TargetMethod body) {
        var guards = body.findAll(IfStmt.class).stream().filter(each -> isGuard(each, body));
        var ifConditions = body.findAll(IfStmt.class).stream().map(IfStmt::getCondition);
        var choices = body.findAll(ConditionalExpr.class).stream();
        return Stream.of(
                        guards.map(
                                guard -> Edit.remove(Kind.GUARD, "drops the guard", body, guard)),
                        ifConditions.flatMap(condition -> dropEachOperand(condition, body)),
                        choices.flatMap(choice -> mutateConditional(choice, body)))
                .flatMap(edits -> edits);
    }

    /// Returns true if the `if` statement only returns early, without changing the state.
    static boolean isGuard(IfStmt statement, TargetMethod body) {
        return statement.getElseStmt().isEmpty()
                && returnedValue(statement.getThenStmt())
                        .filter(value -> leavesStateUnchanged(value, body))
                        .isPresent();
    }

    private static Optional<Expression> returnedValue(Statement statement) {
        if (statement.isBlockStmt() && statement.asBlockStmt().getStatements().size() == 1) {
            return returnedValue(statement.asBlockStmt().getStatement(0));
        }
        return statement.toReturnStmt().flatMap(each -> each.getExpression());
    }

    /// Returns true if a returned value leaves the state unchanged: `skip(…)`, `stay()`, or
    /// the method's own input.
    private static boolean leavesStateUnchanged(Expression value, TargetMethod body) {
        if (body.isUnchanged(value)) {
            return true;
        }
        if (!value.isMethodCallExpr()) {
            return false;
        }
        var call = value.asMethodCallExpr();
        return NO_CHANGE_METHODS.contains(call.getNameAsString())
                || call.getNameAsString().equals("to")
                        && call.getArguments().stream().allMatch(body::isUnchanged);
    }

    private static Stream<Edit> mutateConditional(ConditionalExpr choice, TargetMethod body) {
        if (leavesStateUnchanged(choice.getThenExpr(), body)) {
            return Stream.of(keepBranch(choice, choice.getElseExpr(), body));
        }
        if (leavesStateUnchanged(choice.getElseExpr(), body)) {
            return Stream.of(keepBranch(choice, choice.getThenExpr(), body));
        }
        return Stream.of();
    }

    private static Edit keepBranch(
            ConditionalExpr choice, Expression keptBranch, TargetMethod body) {
        var text = body.text().of(keptBranch);
        return Edit.replace(Kind.GUARD, "drops the guard", body, choice, text);
    }

    /// Returns the mutations that each remove one operand from an `&&` or `||` condition.
    private static Stream<Edit> dropEachOperand(Expression condition, TargetMethod body) {
        if (!condition.isBinaryExpr() || !isAndOr(condition.asBinaryExpr().getOperator())) {
            return Stream.of();
        }
        var operator = condition.asBinaryExpr().getOperator();
        var operands = operands(condition, operator);
        return IntStream.range(0, operands.size())
                .mapToObj(i -> {
                    var keptOperands = new ArrayList<>(operands);
                    keptOperands.remove(i);
                    var operandTexts = keptOperands.stream().map(body.text()::of).toList();
                    var text = String.join(" " + operator.asString() + " ", operandTexts);
                    return Edit.replace(
                            Kind.GUARD, "drops a part of the condition", body, condition, text);
                });
    }

    private static boolean isAndOr(BinaryExpr.Operator operator) {
        return operator == BinaryExpr.Operator.OR || operator == BinaryExpr.Operator.AND;
    }

    private static List<Expression> operands(Expression expression, BinaryExpr.Operator operator) {
        if (expression.isBinaryExpr() && expression.asBinaryExpr().getOperator() == operator) {
            var binary = expression.asBinaryExpr();
            return Stream.concat(
                            operands(binary.getLeft(), operator).stream(),
                            operands(binary.getRight(), operator).stream())
                    .toList();
        }
        return List.of(expression);
    }
}
