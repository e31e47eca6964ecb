package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import java.util.Map;
import java.util.Set;

import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

/// Decides which expressions need an overflow check. Compile-time constants and bit
/// manipulation, such as hashing and masking, are exempt.
final class OverflowAnalysis {

    private static final Set<Tree.Kind> BITWISE_OPERATIONS =
            Set.of(
                    Tree.Kind.AND,
                    Tree.Kind.OR,
                    Tree.Kind.XOR,
                    Tree.Kind.LEFT_SHIFT,
                    Tree.Kind.UNSIGNED_RIGHT_SHIFT,
                    Tree.Kind.BITWISE_COMPLEMENT,
                    Tree.Kind.AND_ASSIGNMENT,
                    Tree.Kind.OR_ASSIGNMENT,
                    Tree.Kind.XOR_ASSIGNMENT,
                    Tree.Kind.LEFT_SHIFT_ASSIGNMENT,
                    Tree.Kind.UNSIGNED_RIGHT_SHIFT_ASSIGNMENT);

    /// The operations whose low result bits are correct even if high bits overflow.
    private static final Set<Tree.Kind> MODULAR_OPERATIONS =
            Set.of(
                    Tree.Kind.PLUS,
                    Tree.Kind.MINUS,
                    Tree.Kind.MULTIPLY,
                    Tree.Kind.UNARY_MINUS,
                    Tree.Kind.TYPE_CAST);

    private static final Set<TypeKind> INTEGRAL_TYPES =
            Set.of(TypeKind.INT, TypeKind.LONG, TypeKind.BYTE, TypeKind.SHORT, TypeKind.CHAR);

    private static final Map<String, TypeKind> PRIMITIVE_KIND_BY_BOX =
            Map.of(
                    "java.lang.Integer", TypeKind.INT,
                    "java.lang.Long", TypeKind.LONG,
                    "java.lang.Byte", TypeKind.BYTE,
                    "java.lang.Short", TypeKind.SHORT,
                    "java.lang.Character", TypeKind.CHAR,
                    "java.lang.Float", TypeKind.FLOAT,
                    "java.lang.Double", TypeKind.DOUBLE);

    private final Trees trees;

    OverflowAnalysis(Trees trees) {
        this.trees = trees;
    }

    /// Returns the kind of an expression's type, after unboxing.
    TypeKind unboxedKindOf(TreePath path) {
        var type = trees.getTypeMirror(path);
        if (type == null) {
            return TypeKind.NONE;
        }
        return type.getKind() == TypeKind.DECLARED
                ? PRIMITIVE_KIND_BY_BOX.getOrDefault(type.toString(), TypeKind.DECLARED)
                : type.getKind();
    }

    boolean isIntegral(TreePath path) {
        return INTEGRAL_TYPES.contains(unboxedKindOf(path));
    }

    /// Returns whether the operation or cast is part of bit manipulation, where wrap-around
    /// is intended.
    boolean isWrapAroundIntended(TreePath path) {
        var isModular = MODULAR_OPERATIONS.contains(path.getLeaf().getKind()) && isIntegral(path);
        return isModular
                && (path.getLeaf() instanceof TypeCastTree cast
                                && isIntegral(new TreePath(path, cast.getExpression()))
                                && isBitwiseResult(cast.getExpression())
                        || isBitwiseOperand(path));
    }

    private static boolean isBitwiseResult(ExpressionTree expression) {
        return switch (expression) {
            case ParenthesizedTree tree -> isBitwiseResult(tree.getExpression());
            case TypeCastTree tree -> isBitwiseResult(tree.getExpression());
            default ->
                    BITWISE_OPERATIONS.contains(expression.getKind())
                            || expression.getKind() == Tree.Kind.RIGHT_SHIFT;
        };
    }

    boolean isBitwiseOperand(TreePath path) {
        var parent = path.getParentPath();
        return switch (parent.getLeaf()) {
            case ParenthesizedTree _ ->
                    !(parent.getParentPath().getLeaf() instanceof SwitchExpressionTree)
                            && isBitwiseOperand(parent);
            case ConditionalExpressionTree tree ->
                    !tree.getCondition().equals(path.getLeaf()) && isBitwiseOperand(parent);
            case SwitchExpressionTree _, CaseTree _, YieldTree _, BlockTree _ ->
                    isBitwiseOperand(parent);
            case Tree tree ->
                    BITWISE_OPERATIONS.contains(tree.getKind())
                            || MODULAR_OPERATIONS.contains(tree.getKind())
                                    && isIntegral(parent)
                                    && isBitwiseOperand(parent);
        };
    }

    /// Returns whether the expression is a compile-time constant.
    boolean isConstant(TreePath path) {
        return switch (path.getLeaf()) {
            case LiteralTree tree -> tree.getKind() != Tree.Kind.NULL_LITERAL;
            case ParenthesizedTree tree -> isConstant(path, tree.getExpression());
            case UnaryTree tree -> isConstant(path, tree.getExpression());
            case TypeCastTree tree ->
                    unboxedKindOf(path) != TypeKind.DECLARED
                            && isConstant(path, tree.getExpression());
            case BinaryTree tree -> isConstant(path, tree.getLeftOperand(), tree.getRightOperand());
            case ConditionalExpressionTree tree ->
                    isConstant(
                            path,
                            tree.getCondition(),
                            tree.getTrueExpression(),
                            tree.getFalseExpression());
            case IdentifierTree _ -> isConstantVariable(path);
            case MemberSelectTree tree ->
                    isConstantVariable(path)
                            && !(trees.getElement(new TreePath(path, tree.getExpression()))
                                    instanceof VariableElement);
            default -> false;
        };
    }

    private boolean isConstant(TreePath path, ExpressionTree... operands) {
        for (var operand : operands) {
            if (!isConstant(new TreePath(path, operand))) {
                return false;
            }
        }
        return true;
    }

    private boolean isConstantVariable(TreePath path) {
        return trees.getElement(path) instanceof VariableElement variable
                && variable.getConstantValue() != null;
    }
}
