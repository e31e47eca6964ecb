package dev.ironwright.prover.source;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.element.NestingKind;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

/// The numbers that a model's source contains, at which its behaviour may change.
public final class SourceConstants {
    private final SourceIndex sources;
    private final List<Tree> trees;

    public SourceConstants(SourceIndex sources) {
        this.sources = sources;
        trees =
                sources.declaredTypes().stream()
                        .filter(it -> it.getNestingKind() == NestingKind.TOP_LEVEL)
                        .map(it -> Objects.requireNonNull(sources.declarationOf(it)))
                        .flatMap(it -> SourceIndex.subtreesOf(it).stream())
                        .toList();
    }

    /// Returns the magnitudes of all constant integer expressions, and of their parts.
    public List<Long> integers() {
        return trees.stream()
                .flatMap(it -> valueOf(it).stream())
                .flatMap(it ->
                        it instanceof Long number ? Stream.of(Math.abs(number)) : Stream.empty())
                .distinct()
                .toList();
    }

    /// Returns the lengths of constant strings other than messages, of array initializers, and of
    /// lists of arguments, as in `List.of`. An index can run past each of them.
    public List<Long> lengths() {
        var messageParts = new HashSet<Tree>();
        trees.stream()
                .filter(this::isMessage)
                .forEach(it -> messageParts.addAll(SourceIndex.subtreesOf(it)));
        return trees.stream()
                .filter(it -> !messageParts.contains(it))
                .flatMap(it -> lengthOf(it).stream())
                .map(Integer::longValue)
                .distinct()
                .toList();
    }

    private boolean isMessage(Tree tree) {
        return switch (tree) {
            case AnnotationTree _, ThrowTree _, AssertTree _ -> true;
            case MethodInvocationTree call ->
                    sources.findElement(call)
                            .filter(it -> it.getSimpleName().contentEquals("skip"))
                            .isPresent();
            default -> false;
        };
    }

    private Optional<Integer> lengthOf(Tree tree) {
        return switch (tree) {
            case NewArrayTree array -> Optional.ofNullable(array.getInitializers()).map(List::size);
            case MethodInvocationTree call -> Optional.of(call.getArguments().size());
            default ->
                    valueOf(tree)
                            .filter(String.class::isInstance)
                            .map(it -> it.toString().length());
        };
    }

    /// Returns a constant as a `Long` or a `String`. The compiler publishes the values of literals
    /// and of constant variables, but not what it folds from them.
    private Optional<Object> valueOf(Tree tree) {
        return switch (tree) {
            case LiteralTree literal -> normalized(Optional.ofNullable(literal.getValue()));
            case IdentifierTree _, MemberSelectTree _ ->
                    normalized(
                            sources.findElement(tree)
                                    .map(it ->
                                            it instanceof VariableElement variable
                                                    ? variable.getConstantValue()
                                                    : null));
            case ParenthesizedTree it -> valueOf(it.getExpression());
            case TypeCastTree it -> valueOf(it.getExpression()).map(value -> narrowed(value, it));
            case UnaryTree it when it.getKind() == Tree.Kind.UNARY_MINUS ->
                    valueOf(it.getExpression())
                            .map(value -> value instanceof Long number ? -number : null);
            case BinaryTree it ->
                    valueOf(it.getRightOperand())
                            .flatMap(right ->
                                    valueOf(it.getLeftOperand())
                                            .flatMap(left -> apply(it, left, right)))
                            .map(value -> narrowed(value, it));
            default -> Optional.empty();
        };
    }

    private static Optional<Object> normalized(Optional<Object> constant) {
        return constant.flatMap(value ->
                switch (value) {
                    case Double _, Float _ -> Optional.empty();
                    case Number number -> Optional.of(number.longValue());
                    case String text -> Optional.of(text);
                    default -> Optional.empty();
                });
    }

    private Object narrowed(Object value, Tree expression) {
        return value instanceof Long number && sources.typeOf(expression).getKind() == TypeKind.INT
                ? (Object) (long) number.intValue()
                : value;
    }

    private static Optional<Object> apply(BinaryTree operation, Object left, Object right) {
        if (!(left instanceof Long a && right instanceof Long b)) {
            return operation.getKind() == Tree.Kind.PLUS
                    ? Optional.of(left.toString() + right)
                    : Optional.empty();
        }
        return switch (operation.getKind()) {
            case PLUS -> Optional.of(a + b);
            case MINUS -> Optional.of(a - b);
            case MULTIPLY -> Optional.of(a * b);
            case DIVIDE -> b == 0 ? Optional.empty() : Optional.of(a / b);
            case REMAINDER -> b == 0 ? Optional.empty() : Optional.of(a % b);
            case LEFT_SHIFT -> Optional.of(a << b);
            case RIGHT_SHIFT, UNSIGNED_RIGHT_SHIFT -> Optional.of(a >> b);
            case AND -> Optional.of(a & b);
            case OR -> Optional.of(a | b);
            case XOR -> Optional.of(a ^ b);
            default -> Optional.empty();
        };
    }
}
