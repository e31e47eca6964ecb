package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;

import org.jspecify.annotations.Nullable;

import javax.lang.model.type.TypeKind;

/// Recognizes loop counters that need no overflow check, as in `for (int i = 0; i < n; i++)`.
///
/// @param counterName the counter variable
/// @param updateExpression `i++` or `i--`
record LoopCounter(
        String counterName, UnaryTree updateExpression, OverflowAnalysis overflowAnalysis) {

    /// Returns whether the expression is the update of a loop counter that cannot overflow.
    static boolean isSafeUpdate(TreePath path, OverflowAnalysis overflowAnalysis) {
        return path.getLeaf() instanceof UnaryTree updateExpression
                && path.getParentPath().getParentPath().getLeaf() instanceof ForLoopTree loop
                && loop.getUpdate().size() == 1
                && loop.getUpdate().getFirst().equals(path.getParentPath().getLeaf())
                && loop.getCondition() != null
                && new LoopCounter(
                                updateExpression.getExpression().toString(),
                                updateExpression,
                                overflowAnalysis)
                        .isCounterBounded(loop, path.getParentPath().getParentPath());
    }

    private boolean isCounterBounded(ForLoopTree loop, TreePath path) {
        return loop.getInitializer().stream()
                        .anyMatch(initializer ->
                                initializer instanceof VariableTree variable
                                        && variable.getName().contentEquals(counterName))
                && isCounterBounded(loop.getCondition(), path)
                && !isCounterChangedIn(loop.getStatement());
    }

    private boolean isCounterBounded(ExpressionTree condition, TreePath path) {
        if (!(condition instanceof BinaryTree binaryCondition)) {
            return false;
        }
        if (binaryCondition.getKind() == Tree.Kind.CONDITIONAL_AND) {
            return isCounterBounded(binaryCondition.getLeftOperand(), path)
                    || isCounterBounded(binaryCondition.getRightOperand(), path);
        }
        var isIncrement =
                updateExpression.getKind() == Tree.Kind.POSTFIX_INCREMENT
                        || updateExpression.getKind() == Tree.Kind.PREFIX_INCREMENT;
        return binaryCondition.getLeftOperand().toString().equals(counterName)
                && overflowAnalysis.unboxedKindOf(
                                new TreePath(path, binaryCondition.getLeftOperand()))
                        == TypeKind.INT
                && overflowAnalysis.unboxedKindOf(
                                new TreePath(path, binaryCondition.getRightOperand()))
                        == TypeKind.INT
                && switch (binaryCondition.getKind()) {
                    case LESS_THAN -> isIncrement;
                    case GREATER_THAN -> !isIncrement;
                    case GREATER_THAN_EQUAL ->
                            !isIncrement
                                    && binaryCondition.getRightOperand() instanceof LiteralTree;
                    default -> false;
                };
    }

    private boolean isCounterChangedIn(Tree loopBody) {
        var scanner =
                new TreeScanner<@Nullable Void, @Nullable Void>() {
                    private boolean isCounterModified;

                    @Override
                    public @Nullable Void visitAssignment(
                            AssignmentTree tree, @Nullable Void unused) {
                        noteAssignmentTarget(tree.getVariable());
                        return super.visitAssignment(tree, null);
                    }

                    @Override
                    public @Nullable Void visitCompoundAssignment(
                            CompoundAssignmentTree tree, @Nullable Void unused) {
                        noteAssignmentTarget(tree.getVariable());
                        return super.visitCompoundAssignment(tree, null);
                    }

                    @Override
                    public @Nullable Void visitUnary(UnaryTree tree, @Nullable Void unused) {
                        noteAssignmentTarget(tree.getExpression());
                        return super.visitUnary(tree, null);
                    }

                    private void noteAssignmentTarget(ExpressionTree variable) {
                        isCounterModified |= variable.toString().equals(counterName);
                    }
                };
        scanner.scan(loopBody, null);
        return scanner.isCounterModified;
    }
}
