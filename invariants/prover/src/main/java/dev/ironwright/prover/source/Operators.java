package dev.ironwright.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;

import dev.ironwright.prover.library.NumberMethods;
import dev.ironwright.prover.library.TextMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Overflows;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.function.LongBinaryOperator;
import java.util.function.Supplier;

import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

/// Java's unary and binary operators. Integers are mathematical, because an overflow is an
/// error in a model, except where they are [#wrapped].
record Operators(SourceIndex sources) {

    /// Returns the real result of an operation that may wrap around without an error: its exact
    /// result if that fits, and otherwise one that the solver does not know.
    Value wrapped(ExpressionTree expression, Value exact) {
        boolean mayOverflow =
                switch (expression.getKind()) {
                    case PLUS, MINUS, MULTIPLY, UNARY_MINUS, TYPE_CAST -> true;
                    case METHOD_INVOCATION ->
                            sources.elementOf(expression).getSimpleName().contentEquals("intValue");
                    default -> false;
                };
        var kind = mayOverflow ? sources.typeOf(expression).getKind() : TypeKind.NONE;
        if ((kind != TypeKind.INT && kind != TypeKind.LONG)
                || !(sources.mayWrapAround(expression) || isFolded(expression))) {
            return exact;
        }
        return Choices.mapAlternatives(
                exact,
                it ->
                        it instanceof Value.Scalar
                                ? Value.of(wrapped(it.term(), kind == TypeKind.INT))
                                : it);
    }

    private static Term wrapped(Term exact, boolean isInt) {
        var fits =
                Terms.and(
                        Terms.atMost(
                                Term.number(isInt ? Integer.MIN_VALUE : Long.MIN_VALUE), exact),
                        Terms.atMost(
                                exact, Term.number(isInt ? Integer.MAX_VALUE : Long.MAX_VALUE)));
        if (fits.equals(Terms.TRUE)) {
            return exact;
        }
        var unknown =
                UnknownCalls.termOf(
                        isInt ? "wrapInt" : "wrapLong",
                        long.class,
                        new Value.Scalar(exact, Long.class),
                        it -> isInt ? (long) ((Long) it).intValue() : it);
        return Terms.conditional(fits, exact, unknown);
    }

    /// Returns true if javac may compute an expression, which then has no check for an overflow.
    private boolean isFolded(Tree expression) {
        return SourceIndex.subtreesOf(expression).stream()
                .allMatch(it ->
                        switch (it) {
                            case MethodInvocationTree _ -> false;
                            case IdentifierTree _, MemberSelectTree _ ->
                                    !(sources.findElement(it).orElse(null)
                                                    instanceof VariableElement variable)
                                            || variable.getConstantValue() != null;
                            default -> true;
                        });
    }

    Value applyUnary(UnaryTree expression, Value operand) {
        return switch (expression.getKind()) {
            case LOGICAL_COMPLEMENT -> Value.of(Terms.not(operand.condition()));
            case UNARY_MINUS -> Value.of(NumberMethods.negate(operand.term()));
            case UNARY_PLUS -> operand;
            case PREFIX_INCREMENT, POSTFIX_INCREMENT, PREFIX_DECREMENT, POSTFIX_DECREMENT ->
                    throw new UnsupportedConstructException(
                            "++ or -- inside an expression", "Make it a statement of its own.");
            default -> throw unsupported(expression);
        };
    }

    Value applyBinary(BinaryTree expression, Value left, Supplier<Value> right) {
        return Choices.resolve(
                left,
                first ->
                        switch (expression.getKind()) {
                            case CONDITIONAL_AND -> shortCircuit(first.condition(), right, false);
                            case CONDITIONAL_OR ->
                                    shortCircuit(Terms.not(first.condition()), right, true);
                            default ->
                                    Choices.resolve(
                                            right.get(),
                                            second -> applyStrict(expression, first, second));
                        });
    }

    private static Value shortCircuit(Term needsRight, Supplier<Value> right, boolean shortResult) {
        var value = Failures.guarded(needsRight, Value.Marker.UNDEFINED, right);
        if (Choices.dependsOnOrder(value)) {
            return Choices.merge(needsRight, value, Value.constant(shortResult));
        }
        return Value.of(
                shortResult
                        ? Terms.implies(needsRight, value.condition())
                        : Terms.and(needsRight, value.condition()));
    }

    private Value applyStrict(BinaryTree expression, Value left, Value right) {
        var resultKind = sources.typeOf(expression).getKind();
        if (resultKind == TypeKind.BOOLEAN) {
            return Value.of(applyBooleanOperator(expression, left, right));
        }
        if (!resultKind.isPrimitive()) {
            return Translation.unfolds() ? TextMethods.concat(left, right) : Value.Marker.TEXT;
        }
        return Value.of(
                Translation.unfolds() && resultKind == TypeKind.LONG
                        ? applyInDefinition(expression, left.term(), right.term())
                        : applyArithmetic(expression, left.term(), right.term()));
    }

    /// Admits further operators on `long`, of which the solver knows only that they are functions.
    private static Term applyInDefinition(BinaryTree expression, Term left, Term right) {
        var kind = expression.getKind();
        if (kind == Tree.Kind.DIVIDE && !right.isNumber()) {
            return NumberMethods.quotient(left, right);
        }
        return switch (kind) {
            case AND -> uninterpreted(kind, left, right, (a, b) -> a & b);
            case RIGHT_SHIFT -> uninterpreted(kind, left, right, (a, b) -> a >> b);
            default -> applyArithmetic(expression, left, right);
        };
    }

    private static Term uninterpreted(
            Tree.Kind kind, Term left, Term right, LongBinaryOperator operation) {
        return UnknownCalls.valueOf(
                        kind.name(),
                        long.class,
                        List.of(
                                new Value.Scalar(left, Long.class),
                                new Value.Scalar(right, Long.class)),
                        it -> operation.applyAsLong((Long) it.get(0), (Long) it.get(1)))
                .term();
    }

    private Term applyBooleanOperator(BinaryTree expression, Value left, Value right) {
        return switch (expression.getKind()) {
            case AND -> Terms.and(left.condition(), right.condition());
            case OR -> Terms.or(left.condition(), right.condition());
            case XOR -> Terms.not(Terms.equal(left.condition(), right.condition()));
            case EQUAL_TO -> areEqual(expression, left, right);
            case NOT_EQUAL_TO -> Terms.not(areEqual(expression, left, right));
            case LESS_THAN -> Terms.less(left.term(), right.term());
            case LESS_THAN_EQUAL -> Terms.atMost(left.term(), right.term());
            case GREATER_THAN ->
                    sources.typeOf(expression.getLeftOperand()).getKind() == TypeKind.INT
                                    && Overflows.excludeIntsAbove(right.term())
                            ? Terms.FALSE
                            : Terms.less(right.term(), left.term());
            case GREATER_THAN_EQUAL -> Terms.atMost(right.term(), left.term());
            default -> throw unsupported(expression);
        };
    }

    /// In a model, `==` on references means `equals`, except for the objects in static fields.
    private Term areEqual(BinaryTree expression, Value left, Value right) {
        var isLeftNull = right == Value.Marker.NULL ? Nulls.test(left) : Nulls.isNull(left);
        var isRightNull = left == Value.Marker.NULL ? Nulls.test(right) : Nulls.isNull(right);
        return Choices.branch(
                        Terms.or(isLeftNull, isRightNull),
                        () -> Value.of(Terms.and(isLeftNull, isRightNull)),
                        () ->
                                Value.of(
                                        areNonNullValuesEqual(
                                                expression,
                                                Nulls.withoutNull(left),
                                                Nulls.withoutNull(right))))
                .condition();
    }

    private Term areNonNullValuesEqual(BinaryTree expression, Value left, Value right) {
        var leftType = sources.typeOf(expression.getLeftOperand());
        var rightType = sources.typeOf(expression.getRightOperand());
        if (JavaTypes.isInteger(leftType) && JavaTypes.isInteger(rightType)) {
            return Terms.equal(left.term(), right.term());
        }
        if (JavaTypes.isStream(leftType)
                || sources.hasConstantObjects()
                        && JavaTypes.mayHaveIdentity(leftType)
                        && JavaTypes.mayHaveIdentity(rightType)) {
            throw new UnsupportedConstructException(
                    "== on objects that may be constants", "Use equals.");
        }
        return Equality.of(left, right);
    }

    private static Term applyArithmetic(BinaryTree expression, Term left, Term right) {
        return switch (expression.getKind()) {
            case PLUS -> Terms.plus(left, right);
            case MINUS -> Terms.minus(left, right);
            case MULTIPLY -> Terms.times(left, right);
            case DIVIDE -> NumberMethods.divide(left, right);
            case REMAINDER -> NumberMethods.remainder(left, right);
            default -> throw unsupported(expression);
        };
    }

    private static UnsupportedConstructException unsupported(ExpressionTree expression) {
        return new UnsupportedConstructException(
                "the bit operation \"" + Expressions.kindName(expression) + "\"",
                "Use booleans, a Set, or arithmetic, such as Math.floorMod(x, 256) for x & 0xff.");
    }
}
