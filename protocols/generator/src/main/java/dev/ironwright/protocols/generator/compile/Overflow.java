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
final class Overflow {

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

    private static final Map<String, TypeKind> BOXED =
            Map.of(
                    "java.lang.Integer", TypeKind.INT,
                    "java.lang.Long", TypeKind.LONG,
                    "java.lang.Byte", TypeKind.BYTE,
                    "java.lang.Short", TypeKind.SHORT,
                    "java.lang.Character", TypeKind.CHAR,
                    "java.lang.Float", TypeKind.FLOAT,
                    "java.lang.Double", TypeKind.DOUBLE);

    private final Trees trees;

    Overflow(Trees trees) {
        this.trees = trees;
    }

    /// Returns the kind of an expression's type, after unboxing.
    TypeKind kind(TreePath path) {
        var type = trees.getTypeMirror(path);
        if (type == null) {
            return TypeKind.NONE;
        }
        return type.getKind() == TypeKind.DECLARED
                ? BOXED.getOrDefault(type.toString(), TypeKind.DECLARED)
                : type.getKind();
    }

    boolean isIntegral(TreePath path) {
        return INTEGRAL_TYPES.contains(kind(path));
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

    private static boolean isBitwiseResult(ExpressionTree value) {
        return switch (value) {
            case ParenthesizedTree it -> isBitwiseResult(it.getExpression());
            case TypeCastTree it -> isBitwiseResult(it.getExpression());
            default ->
                    BITWISE_OPERATIONS.contains(value.getKind())
                            || value.getKind() == Tree.Kind.RIGHT_SHIFT;
        };
    }

    boolean isBitwiseOperand(TreePath path) {
        var parent = path.getParentPath();
        return switch (parent.getLeaf()) {
            case ParenthesizedTree _ ->
                    !(parent.getParentPath().getLeaf() instanceof SwitchExpressionTree)
                            && isBitwiseOperand(parent);
            case ConditionalExpressionTree it ->
                    !it.getCondition().equals(path.getLeaf()) && isBitwiseOperand(parent);
            case SwitchExpressionTree _, CaseTree _, YieldTree _, BlockTree _ ->
                    isBitwiseOperand(parent);
            case Tree it ->
                    BITWISE_OPERATIONS.contains(it.getKind())
                            || MODULAR_OPERATIONS.contains(it.getKind())
                                    && isIntegral(parent)
                                    && isBitwiseOperand(parent);
        };
    }

    /// Returns whether the expression is a compile-time constant.
    boolean isConstant(TreePath path) {
        return switch (path.getLeaf()) {
            case LiteralTree it -> it.getKind() != Tree.Kind.NULL_LITERAL;
            case ParenthesizedTree it -> isConstant(path, it.getExpression());
            case UnaryTree it -> isConstant(path, it.getExpression());
            case TypeCastTree it ->
                    kind(path) != TypeKind.DECLARED && isConstant(path, it.getExpression());
            case BinaryTree it -> isConstant(path, it.getLeftOperand(), it.getRightOperand());
            case ConditionalExpressionTree it ->
                    isConstant(
                            path,
                            it.getCondition(),
                            it.getTrueExpression(),
                            it.getFalseExpression());
            case IdentifierTree _ -> isConstantVariable(path);
            case MemberSelectTree it ->
                    isConstantVariable(path)
                            && !(trees.getElement(new TreePath(path, it.getExpression()))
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
