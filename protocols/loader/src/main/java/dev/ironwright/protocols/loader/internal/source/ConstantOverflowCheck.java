package dev.ironwright.protocols.loader.internal.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.tools.Diagnostic;

/// Rejects a constant expression that overflows. javac folds it, so no search would report it.
final class ConstantOverflowCheck extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private static final Map<TypeKind, Integer> BITS =
            Map.of(
                    TypeKind.BYTE,
                    Byte.SIZE,
                    TypeKind.SHORT,
                    Short.SIZE,
                    TypeKind.INT,
                    Integer.SIZE,
                    TypeKind.LONG,
                    Long.SIZE);

    private final Trees trees;

    /// The value of each constant expression that has been scanned, as javac computes it.
    private final IdentityHashMap<Tree, Long> values = new IdentityHashMap<>();

    ConstantOverflowCheck(JavacTask task) {
        trees = Trees.instance(task);
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        super.scan(tree, null);
        if (tree instanceof ExpressionTree) {
            var path = new TreePath(getCurrentPath(), tree);
            exactValueOf(path).ifPresent(exact -> record(path, exact));
        }
        return null;
    }

    private void record(TreePath path, BigInteger exact) {
        var tree = path.getLeaf();
        var type = trees.getTypeMirror(path);
        var bits = type == null ? null : BITS.get(type.getKind());
        if (bits == null) {
            return;
        }
        long wrapped = exact.longValue() << (Long.SIZE - bits) >> (Long.SIZE - bits);
        values.put(tree, wrapped);
        // The cast of a literal, such as (byte) 0xFF, is no accident.
        boolean isIntended =
                tree.getKind() == Tree.Kind.LEFT_SHIFT
                        || (tree instanceof TypeCastTree cast
                                && cast.getExpression() instanceof LiteralTree)
                        || WrapAroundRule.allowsWrapAround(path);
        if (exact.bitLength() >= bits && !isIntended) {
            var remedy =
                    bits == Long.SIZE
                            ? "Use smaller numbers."
                            : "Compute it as a long, as in 30L * 24.";
            var message =
                    "the constant expression %s overflows: it is %s, not %s. %s"
                            .formatted(tree, wrapped, exact, remedy);
            trees.printMessage(Diagnostic.Kind.ERROR, message, tree, path.getCompilationUnit());
        }
    }

    private Optional<BigInteger> exactValueOf(TreePath path) {
        return switch (path.getLeaf()) {
            case LiteralTree it -> numberOf(it.getValue());
            case IdentifierTree _, MemberSelectTree _
                    when trees.getElement(path) instanceof VariableElement variable ->
                    numberOf(variable.getConstantValue());
            case ParenthesizedTree it -> valueOf(it.getExpression());
            case TypeCastTree it -> valueOf(it.getExpression());
            case UnaryTree it -> valueOf(it.getExpression()).flatMap(operand -> apply(it, operand));
            case BinaryTree it ->
                    valueOf(it.getLeftOperand())
                            .flatMap(left ->
                                    valueOf(it.getRightOperand())
                                            .flatMap(right -> apply(it, left, right)));
            default -> Optional.empty();
        };
    }

    private Optional<BigInteger> valueOf(Tree tree) {
        return numberOf(values.get(tree));
    }

    private static Optional<BigInteger> numberOf(@Nullable Object constant) {
        return constant instanceof Number number
                        && !(constant instanceof Double || constant instanceof Float)
                ? Optional.of(BigInteger.valueOf(number.longValue()))
                : Optional.empty();
    }

    private static Optional<BigInteger> apply(UnaryTree operation, BigInteger operand) {
        return switch (operation.getKind()) {
            case UNARY_PLUS -> Optional.of(operand);
            case UNARY_MINUS -> Optional.of(operand.negate());
            case BITWISE_COMPLEMENT -> Optional.of(operand.not());
            default -> Optional.empty();
        };
    }

    /// Java masks the distance of a shift, so only those that are plain for every type are folded.
    private static Optional<BigInteger> apply(
            BinaryTree operation, BigInteger left, BigInteger right) {
        boolean isPlainDistance = right.signum() >= 0 && right.longValue() < Integer.SIZE;
        return Optional.ofNullable(
                switch (operation.getKind()) {
                    case PLUS -> left.add(right);
                    case MINUS -> left.subtract(right);
                    case MULTIPLY -> left.multiply(right);
                    case DIVIDE -> right.signum() == 0 ? null : left.divide(right);
                    case REMAINDER -> right.signum() == 0 ? null : left.remainder(right);
                    case AND -> left.and(right);
                    case OR -> left.or(right);
                    case XOR -> left.xor(right);
                    case LEFT_SHIFT -> isPlainDistance ? left.shiftLeft(right.intValue()) : null;
                    case RIGHT_SHIFT -> isPlainDistance ? left.shiftRight(right.intValue()) : null;
                    default -> null;
                });
    }
}
