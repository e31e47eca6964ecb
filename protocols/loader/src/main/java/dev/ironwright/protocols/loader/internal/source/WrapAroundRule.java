package dev.ironwright.protocols.loader.internal.source;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Set;

/// The expressions whose overflow is not an error, because wrap-around is assumed to be intended.
///
/// It states in terms of the source what `WrapAroundAnalysis` finds in bytecode, and includes at
/// least as much. The check of constants and the prover both follow it.
public final class WrapAroundRule {

    private static final Set<Kind> BITWISE =
            EnumSet.of(
                    Kind.AND,
                    Kind.OR,
                    Kind.XOR,
                    Kind.BITWISE_COMPLEMENT,
                    Kind.LEFT_SHIFT,
                    Kind.UNSIGNED_RIGHT_SHIFT,
                    Kind.AND_ASSIGNMENT,
                    Kind.OR_ASSIGNMENT,
                    Kind.XOR_ASSIGNMENT,
                    Kind.LEFT_SHIFT_ASSIGNMENT,
                    Kind.UNSIGNED_RIGHT_SHIFT_ASSIGNMENT);

    /// These pass an operand on, or keep its low bits.
    private static final Set<Kind> TRANSPARENT =
            EnumSet.of(
                    Kind.PLUS,
                    Kind.MINUS,
                    Kind.MULTIPLY,
                    Kind.UNARY_MINUS,
                    Kind.UNARY_PLUS,
                    Kind.TYPE_CAST,
                    Kind.PARENTHESIZED,
                    Kind.CONDITIONAL_EXPRESSION,
                    Kind.SWITCH_EXPRESSION,
                    Kind.CASE);

    private WrapAroundRule() {}

    /// Returns whether the result of an operation, a cast or a call may wrap around.
    public static boolean allowsWrapAround(TreePath operation) {
        return isInHashCode(operation)
                || flowsIntoBitwiseOperation(operation)
                || (operation.getLeaf() instanceof TypeCastTree cast
                        && hasBits(cast.getExpression()));
    }

    private static boolean isInHashCode(TreePath path) {
        for (var tree : path) {
            if (tree instanceof MethodTree method) {
                return method.getName().contentEquals("hashCode");
            }
        }
        return false;
    }

    private static boolean flowsIntoBitwiseOperation(TreePath path) {
        var parent = path.getParentPath();
        if (parent.getLeaf() instanceof YieldTree) {
            while (!(parent.getLeaf() instanceof SwitchExpressionTree)) {
                parent = parent.getParentPath();
            }
        }
        var kind = parent.getLeaf().getKind();
        boolean isCondition =
                parent.getLeaf() instanceof ConditionalExpressionTree it
                        && it.getCondition().equals(path.getLeaf());
        return BITWISE.contains(kind)
                || (TRANSPARENT.contains(kind)
                        && !isCondition
                        && flowsIntoBitwiseOperation(parent));
    }

    /// Returns whether the last operation of an expression may be bitwise, or a shift.
    private static boolean hasBits(Tree operand) {
        return switch (operand) {
            case ParenthesizedTree it -> hasBits(it.getExpression());
            case TypeCastTree it -> hasBits(it.getExpression());
            case ConditionalExpressionTree it ->
                    hasBits(it.getTrueExpression()) || hasBits(it.getFalseExpression());
            case UnaryTree it when it.getKind() == Kind.UNARY_PLUS -> hasBits(it.getExpression());
            case SwitchExpressionTree it -> Boolean.TRUE.equals(new BitScanner().scan(it, null));
            default -> isBitOperation(operand);
        };
    }

    private static boolean isBitOperation(Tree tree) {
        return BITWISE.contains(tree.getKind()) || tree.getKind() == Kind.RIGHT_SHIFT;
    }

    /// Finds a bit operation anywhere in a tree.
    private static final class BitScanner extends TreeScanner<Boolean, @Nullable Void> {
        @Override
        public Boolean scan(@Nullable Tree tree, @Nullable Void unused) {
            return tree != null
                    && (isBitOperation(tree) || Boolean.TRUE.equals(super.scan(tree, null)));
        }

        @Override
        public Boolean reduce(@Nullable Boolean first, @Nullable Boolean second) {
            return Boolean.TRUE.equals(first) || Boolean.TRUE.equals(second);
        }
    }
}
