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
/// @param name the counter variable
/// @param step `i++` or `i--`
record LoopCounter(String name, UnaryTree step, Overflow types) {

    /// Returns whether the expression is the update of a loop counter that cannot overflow.
    static boolean isSafeUpdate(TreePath path, Overflow types) {
        return path.getLeaf() instanceof UnaryTree step
                && path.getParentPath().getParentPath().getLeaf() instanceof ForLoopTree loop
                && loop.getUpdate().size() == 1
                && loop.getUpdate().getFirst().equals(path.getParentPath().getLeaf())
                && loop.getCondition() != null
                && new LoopCounter(step.getExpression().toString(), step, types)
                        .isBounded(loop, path.getParentPath().getParentPath());
    }

    private boolean isBounded(ForLoopTree loop, TreePath path) {
        return loop.getInitializer().stream()
                        .anyMatch(it ->
                                it instanceof VariableTree variable
                                        && variable.getName().contentEquals(name))
                && isBounded(loop.getCondition(), path)
                && !isChangedIn(loop.getStatement());
    }

    private boolean isBounded(ExpressionTree condition, TreePath path) {
        if (!(condition instanceof BinaryTree it)) {
            return false;
        }
        if (it.getKind() == Tree.Kind.CONDITIONAL_AND) {
            return isBounded(it.getLeftOperand(), path) || isBounded(it.getRightOperand(), path);
        }
        var isIncrement =
                step.getKind() == Tree.Kind.POSTFIX_INCREMENT
                        || step.getKind() == Tree.Kind.PREFIX_INCREMENT;
        return it.getLeftOperand().toString().equals(name)
                && types.kind(new TreePath(path, it.getLeftOperand())) == TypeKind.INT
                && types.kind(new TreePath(path, it.getRightOperand())) == TypeKind.INT
                && switch (it.getKind()) {
                    case LESS_THAN -> isIncrement;
                    case GREATER_THAN -> !isIncrement;
                    case GREATER_THAN_EQUAL ->
                            !isIncrement && it.getRightOperand() instanceof LiteralTree;
                    default -> false;
                };
    }

    private boolean isChangedIn(Tree body) {
        var scanner =
                new TreeScanner<@Nullable Void, @Nullable Void>() {
                    private boolean isCounterModified;

                    @Override
                    public @Nullable Void visitAssignment(
                            AssignmentTree it, @Nullable Void unused) {
                        checkTarget(it.getVariable());
                        return super.visitAssignment(it, null);
                    }

                    @Override
                    public @Nullable Void visitCompoundAssignment(
                            CompoundAssignmentTree it, @Nullable Void unused) {
                        checkTarget(it.getVariable());
                        return super.visitCompoundAssignment(it, null);
                    }

                    @Override
                    public @Nullable Void visitUnary(UnaryTree it, @Nullable Void unused) {
                        checkTarget(it.getExpression());
                        return super.visitUnary(it, null);
                    }

                    private void checkTarget(ExpressionTree variable) {
                        isCounterModified |= variable.toString().equals(name);
                    }
                };
        scanner.scan(body, null);
        return scanner.isCounterModified;
    }
}
