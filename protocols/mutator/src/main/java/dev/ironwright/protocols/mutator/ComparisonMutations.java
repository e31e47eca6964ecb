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

    private static final Map<BinaryExpr.Operator, BinaryExpr.Operator> OFF_BY_ONE =
            Map.of(
                    BinaryExpr.Operator.LESS, BinaryExpr.Operator.LESS_EQUALS,
                    BinaryExpr.Operator.LESS_EQUALS, BinaryExpr.Operator.LESS,
                    BinaryExpr.Operator.GREATER, BinaryExpr.Operator.GREATER_EQUALS,
                    BinaryExpr.Operator.GREATER_EQUALS, BinaryExpr.Operator.GREATER);

    /// The name of a constant, which is compared for being the same and never for being less.
    private static final Pattern CONSTANT = Pattern.compile("(.*\\.)?[A-Z][A-Z0-9_]*");

    private ComparisonMutations() {}

    static Stream<Edit> in(TargetMethod body) {
        var binaries =
                body.findAll(BinaryExpr.class).stream().filter(each -> !isInLoopHeader(each));
        return Stream.concat(
                binaries.flatMap(each -> edits(each, body)),
                body.findAll(MethodCallExpr.class).stream()
                        .filter(call -> call.getNameAsString().equals("allMatch"))
                        .map(call ->
                                Edit.replace(
                                        Kind.QUORUM,
                                        "replaces allMatch with anyMatch",
                                        body,
                                        call.getName(),
                                        "anyMatch")));
    }

    /// Returns true if the expression is in the header of a `for` or `while` loop. These are
    /// not mutated, because an extra iteration is not a protocol error.
    private static boolean isInLoopHeader(BinaryExpr comparison) {
        return outermost(comparison)
                .getParentNode()
                .filter(parent -> parent instanceof ForStmt || parent instanceof WhileStmt)
                .isPresent();
    }

    /// Returns the outermost expression that contains the given one.
    private static Node outermost(Expression expression) {
        return expression
                .getParentNode()
                .filter(Expression.class::isInstance)
                .map(parent -> outermost((Expression) parent))
                .orElse(expression);
    }

    private static Stream<Edit> edits(BinaryExpr binary, TargetMethod body) {
        var offByOneOperator = Optional.ofNullable(OFF_BY_ONE.get(binary.getOperator()));
        if (offByOneOperator.isPresent()) {
            return Stream.of(replaceOperator(binary, offByOneOperator.get(), body));
        }
        if (isMajority(binary)) {
            var halfExpression = body.text().of(binary.getLeft());
            return Stream.of(
                    Edit.replace(
                            Kind.QUORUM,
                            "counts one less than a majority",
                            body,
                            binary,
                            halfExpression));
        }
        return isEqualityGuard(binary, body)
                ? Stream.of(BinaryExpr.Operator.LESS, BinaryExpr.Operator.GREATER)
                        .map(operator -> replaceOperator(binary, operator, body))
                : Stream.of();
    }

    private static Edit replaceOperator(
            BinaryExpr binary, BinaryExpr.Operator operator, TargetMethod body) {
        var content = body.text().file().text();
        int begin = body.text().end(binary.getLeft());
        int end = body.text().begin(binary.getRight());
        var oldOperator = binary.getOperator().asString();
        var operatorText = content.substring(begin, end);
        return new Edit(
                Kind.QUORUM,
                "compares with %s instead of %s".formatted(operator.asString(), oldOperator),
                body,
                begin,
                end,
                operatorText.replace(oldOperator, operator.asString()));
    }

    /// Returns true for an expression of the form `n / 2 + 1`.
    private static boolean isMajority(BinaryExpr binary) {
        return binary.getOperator() == BinaryExpr.Operator.PLUS
                && binary.getRight().toString().equals("1")
                && binary.getLeft()
                        .toBinaryExpr()
                        .filter(halfExpression ->
                                halfExpression.getOperator() == BinaryExpr.Operator.DIVIDE)
                        .filter(halfExpression -> halfExpression.getRight().toString().equals("2"))
                        .isPresent();
    }

    /// Returns true if the expression is the `!=` test of a guard such as `if (a != b) return
    /// skip(…)`, and its operands may be numbers. Such a test can be mutated to `<` or `>`.
    private static boolean isEqualityGuard(BinaryExpr binary, TargetMethod body) {
        return binary.getOperator() == BinaryExpr.Operator.NOT_EQUALS
                && Stream.of(binary.getLeft(), binary.getRight())
                        .noneMatch(ComparisonMutations::isNonNumeric)
                && isInGuard(binary, body);
    }

    private static boolean isInGuard(BinaryExpr binary, TargetMethod body) {
        return outermost(binary)
                .getParentNode()
                .filter(parent ->
                        parent instanceof IfStmt guard && GuardMutations.isGuard(guard, body))
                .isPresent();
    }

    private static boolean isNonNumeric(Expression expression) {
        return expression.isNullLiteralExpr()
                || expression.isBooleanLiteralExpr()
                || expression.isStringLiteralExpr()
                || CONSTANT.matcher(expression.toString()).matches();
    }
}
