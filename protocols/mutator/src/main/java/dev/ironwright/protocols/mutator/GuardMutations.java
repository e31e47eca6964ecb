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

    private static final Set<String> NO_CHANGE_METHOD_NAMES = Set.of("skip", "stay");

    private GuardMutations() {}

    static Stream<MutationEdit> editsFor(TargetMethod targetMethod) {
        var guards =
                targetMethod.findAll(IfStmt.class).stream()
                        .filter(ifStatement -> isGuard(ifStatement, targetMethod));
        var ifConditions = targetMethod.findAll(IfStmt.class).stream().map(IfStmt::getCondition);
        var conditionals = targetMethod.findAll(ConditionalExpr.class).stream();
        return Stream.of(
                        guards.map(guard ->
                                MutationEdit.remove(
                                        Kind.GUARD, "drops the guard", targetMethod, guard)),
                        ifConditions.flatMap(condition -> dropEachOperand(condition, targetMethod)),
                        conditionals.flatMap(
                                conditional -> mutateConditional(conditional, targetMethod)))
                .flatMap(edits -> edits);
    }

    /// Returns true if the `if` statement only returns early, without changing the state.
    static boolean isGuard(IfStmt statement, TargetMethod targetMethod) {
        return statement.getElseStmt().isEmpty()
                && returnedValue(statement.getThenStmt())
                        .filter(returnedValue -> leavesStateUnchanged(returnedValue, targetMethod))
                        .isPresent();
    }

    private static Optional<Expression> returnedValue(Statement statement) {
        if (statement.isBlockStmt() && statement.asBlockStmt().getStatements().size() == 1) {
            return returnedValue(statement.asBlockStmt().getStatement(0));
        }
        return statement.toReturnStmt().flatMap(returnStatement -> returnStatement.getExpression());
    }

    /// Returns true if returning this expression from `targetMethod` leaves the state
    /// unchanged. That is the case for `skip(…)`, `stay()`, and the unmodified state that the
    /// method received.
    private static boolean leavesStateUnchanged(
            Expression returnedValue, TargetMethod targetMethod) {
        if (targetMethod.isUnchangedInput(returnedValue)) {
            return true;
        }
        if (!returnedValue.isMethodCallExpr()) {
            return false;
        }
        var call = returnedValue.asMethodCallExpr();
        return NO_CHANGE_METHOD_NAMES.contains(call.getNameAsString())
                || call.getNameAsString().equals("to")
                        && call.getArguments().stream().allMatch(targetMethod::isUnchangedInput);
    }

    private static Stream<MutationEdit> mutateConditional(
            ConditionalExpr conditional, TargetMethod targetMethod) {
        if (leavesStateUnchanged(conditional.getThenExpr(), targetMethod)) {
            return Stream.of(keepBranch(conditional, conditional.getElseExpr(), targetMethod));
        }
        if (leavesStateUnchanged(conditional.getElseExpr(), targetMethod)) {
            return Stream.of(keepBranch(conditional, conditional.getThenExpr(), targetMethod));
        }
        return Stream.of();
    }

    private static MutationEdit keepBranch(
            ConditionalExpr conditional, Expression keptBranch, TargetMethod targetMethod) {
        var replacementText = targetMethod.sourceOffsets().textOf(keptBranch);
        return MutationEdit.replace(
                Kind.GUARD, "drops the guard", targetMethod, conditional, replacementText);
    }

    /// Returns the mutations that each remove one operand from an `&&` or `||` condition.
    private static Stream<MutationEdit> dropEachOperand(
            Expression condition, TargetMethod targetMethod) {
        if (!condition.isBinaryExpr() || !isAndOr(condition.asBinaryExpr().getOperator())) {
            return Stream.of();
        }
        var operator = condition.asBinaryExpr().getOperator();
        var operands = flattenOperands(condition, operator);
        return IntStream.range(0, operands.size())
                .mapToObj(i -> {
                    var keptOperands = new ArrayList<>(operands);
                    keptOperands.remove(i);
                    var operandTexts =
                            keptOperands.stream()
                                    .map(targetMethod.sourceOffsets()::textOf)
                                    .toList();
                    var replacementText =
                            String.join(" " + operator.asString() + " ", operandTexts);
                    return MutationEdit.replace(
                            Kind.GUARD,
                            "drops a part of the condition",
                            targetMethod,
                            condition,
                            replacementText);
                });
    }

    private static boolean isAndOr(BinaryExpr.Operator operator) {
        return operator == BinaryExpr.Operator.OR || operator == BinaryExpr.Operator.AND;
    }

    private static List<Expression> flattenOperands(
            Expression expression, BinaryExpr.Operator operator) {
        if (expression.isBinaryExpr() && expression.asBinaryExpr().getOperator() == operator) {
            var binaryExpression = expression.asBinaryExpr();
            return Stream.concat(
                            flattenOperands(binaryExpression.getLeft(), operator).stream(),
                            flattenOperands(binaryExpression.getRight(), operator).stream())
                    .toList();
        }
        return List.of(expression);
    }
}
