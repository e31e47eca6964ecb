package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.stmt.ForStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.WhileStmt;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Mutates comparisons and quorum tests: introduces off-by-one errors, replaces `n / 2 + 1`
/// with `n / 2`, and replaces `allMatch` with `anyMatch`.
final class ComparisonMutations {

    private static final Map<BinaryExpr.Operator, BinaryExpr.Operator> OFF_BY_ONE_OPERATORS =
            Map.of(
                    BinaryExpr.Operator.LESS, BinaryExpr.Operator.LESS_EQUALS,
                    BinaryExpr.Operator.LESS_EQUALS, BinaryExpr.Operator.LESS,
                    BinaryExpr.Operator.GREATER, BinaryExpr.Operator.GREATER_EQUALS,
                    BinaryExpr.Operator.GREATER_EQUALS, BinaryExpr.Operator.GREATER);

    /// The name of a constant, which is compared for being the same and never for being less.
    private static final Pattern CONSTANT_NAME = Pattern.compile("(.*\\.)?[A-Z][A-Z0-9_]*");

    private ComparisonMutations() {}

    static Stream<MutationEdit> editsFor(TargetMethod targetMethod) {
        var binaryExpressions =
                targetMethod.findAll(BinaryExpr.class).stream()
                        .filter(binaryExpression -> !isInLoopHeader(binaryExpression));
        return Stream.concat(
                binaryExpressions.flatMap(
                        binaryExpression -> mutateBinary(binaryExpression, targetMethod)),
                targetMethod.findAll(MethodCallExpr.class).stream()
                        .filter(call -> call.getNameAsString().equals("allMatch"))
                        .map(call ->
                                MutationEdit.replace(
                                        Kind.QUORUM,
                                        "replaces allMatch with anyMatch",
                                        targetMethod,
                                        call.getName(),
                                        "anyMatch")));
    }

    /// Returns true if the comparison is in the header of a `for` or `while` loop. Such
    /// comparisons are not mutated, because an off-by-one loop bound is not an error in the
    /// protocol's design.
    private static boolean isInLoopHeader(BinaryExpr comparison) {
        return outermostExpression(comparison)
                .getParentNode()
                .filter(parent -> parent instanceof ForStmt || parent instanceof WhileStmt)
                .isPresent();
    }

    /// Returns the outermost expression that contains the given one.
    private static Node outermostExpression(Expression expression) {
        return expression
                .getParentNode()
                .filter(Expression.class::isInstance)
                .map(parent -> outermostExpression((Expression) parent))
                .orElse(expression);
    }

    private static Stream<MutationEdit> mutateBinary(
            BinaryExpr binaryExpression, TargetMethod targetMethod) {
        var offByOneOperator =
                Optional.ofNullable(OFF_BY_ONE_OPERATORS.get(binaryExpression.getOperator()));
        if (offByOneOperator.isPresent()) {
            return Stream.of(
                    replaceOperator(binaryExpression, offByOneOperator.get(), targetMethod));
        }
        if (isMajority(binaryExpression)) {
            var halfExpression = targetMethod.sourceOffsets().textOf(binaryExpression.getLeft());
            return Stream.of(
                    MutationEdit.replace(
                            Kind.QUORUM,
                            "counts one less than a majority",
                            targetMethod,
                            binaryExpression,
                            halfExpression));
        }
        return isEqualityGuard(binaryExpression, targetMethod)
                ? Stream.of(BinaryExpr.Operator.LESS, BinaryExpr.Operator.GREATER)
                        .map(operator -> replaceOperator(binaryExpression, operator, targetMethod))
                : Stream.of();
    }

    private static MutationEdit replaceOperator(
            BinaryExpr binaryExpression, BinaryExpr.Operator operator, TargetMethod targetMethod) {
        var fileText = targetMethod.sourceOffsets().file().text();
        int beginOffset = targetMethod.sourceOffsets().endOffset(binaryExpression.getLeft());
        int endOffset = targetMethod.sourceOffsets().beginOffset(binaryExpression.getRight());
        var oldOperator = binaryExpression.getOperator().asString();
        var operatorText = fileText.substring(beginOffset, endOffset);
        return new MutationEdit(
                Kind.QUORUM,
                "compares with %s instead of %s".formatted(operator.asString(), oldOperator),
                targetMethod,
                beginOffset,
                endOffset,
                operatorText.replace(oldOperator, operator.asString()));
    }

    /// Returns true for an expression of the form `n / 2 + 1`.
    private static boolean isMajority(BinaryExpr binaryExpression) {
        return binaryExpression.getOperator() == BinaryExpr.Operator.PLUS
                && binaryExpression.getRight().toString().equals("1")
                && binaryExpression
                        .getLeft()
                        .toBinaryExpr()
                        .filter(halfExpression ->
                                halfExpression.getOperator() == BinaryExpr.Operator.DIVIDE)
                        .filter(halfExpression -> halfExpression.getRight().toString().equals("2"))
                        .isPresent();
    }

    /// Returns true if the expression is the `!=` test of a guard such as `if (a != b) return
    /// skip(…)`, and its operands may be numbers. Such a test can be mutated to `<` or `>`.
    private static boolean isEqualityGuard(BinaryExpr binaryExpression, TargetMethod targetMethod) {
        return binaryExpression.getOperator() == BinaryExpr.Operator.NOT_EQUALS
                && Stream.of(binaryExpression.getLeft(), binaryExpression.getRight())
                        .noneMatch(ComparisonMutations::isNonNumeric)
                && isInGuard(binaryExpression, targetMethod);
    }

    private static boolean isInGuard(BinaryExpr binaryExpression, TargetMethod targetMethod) {
        return outermostExpression(binaryExpression)
                .getParentNode()
                .filter(parent ->
                        parent instanceof IfStmt guard
                                && GuardMutations.isGuard(guard, targetMethod))
                .isPresent();
    }

    private static boolean isNonNumeric(Expression expression) {
        return expression.isNullLiteralExpr()
                || expression.isBooleanLiteralExpr()
                || expression.isStringLiteralExpr()
                || CONSTANT_NAME.matcher(expression.toString()).matches();
    }
}
