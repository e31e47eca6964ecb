package dev.ironwright.invariants.induction.formula;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.primitives.ImmutableIntArray;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// An immutable condition on a state, or on a step between two states. Formulas are interned, so
/// equal subformulas are shared and encoded for the solver only once.
@SuppressWarnings("ReferenceEquality")
public final class Formula {
    private static final Interner<Formula> INTERNER = Interners.newWeakInterner();
    private static final BitSet NO_FACTS = new BitSet();

    public static final Formula TRUE = make(Operator.AND, List.of());
    public static final Formula FALSE = make(Operator.OR, List.of());

    /// The step throws an exception, or its result is outside the domains.
    public static final Formula ESCAPES = make(Operator.ESCAPES, List.of());

    private final Operator operator;
    private final List<Formula> operands;
    private final BitSet facts;
    private final int hash;

    /// The kind of a formula.
    public enum Operator {
        /// At least one of a set of facts holds.
        ANY,
        NOT,
        AND,
        OR,
        /// The step stays within the domains, and the operand holds after it.
        NEXT,
        ESCAPES
    }

    private Formula(Operator operator, List<Formula> operands, BitSet facts) {
        this.operator = operator;
        this.operands = operands;
        this.facts = facts;
        hash = Integer.rotateLeft(0x9E3779B1 * Objects.hash(operator.name(), operands, facts), 15);
    }

    private static Formula make(Operator operator, List<Formula> operands) {
        return INTERNER.intern(new Formula(operator, operands, NO_FACTS));
    }

    public static Formula of(boolean value) {
        return value ? TRUE : FALSE;
    }

    public static Formula fact(int id) {
        var singleton = new BitSet();
        singleton.set(id);
        return any(singleton);
    }

    public static Formula any(BitSet facts) {
        return facts.isEmpty()
                ? FALSE
                : INTERNER.intern(new Formula(Operator.ANY, List.of(), (BitSet) facts.clone()));
    }

    public static Formula not(Formula operand) {
        if (operand == TRUE || operand == FALSE) {
            return of(operand == FALSE);
        }
        return operand.operator == Operator.NOT
                ? operand.operands.getFirst()
                : make(Operator.NOT, List.of(operand));
    }

    public static Formula next(Formula operand) {
        return operand == FALSE ? FALSE : make(Operator.NEXT, List.of(operand));
    }

    public static Formula and(Formula one, Formula other) {
        return and(List.of(one, other));
    }

    public static Formula and(List<Formula> operands) {
        return combine(Operator.AND, operands, TRUE, FALSE);
    }

    public static Formula or(List<Formula> operands) {
        return combine(Operator.OR, operands, FALSE, TRUE);
    }

    private static Formula combine(
            Operator operator,
            List<Formula> operands,
            Formula identityElement,
            Formula absorbingElement) {
        var remainingOperands = new LinkedHashSet<>(operands);
        if (remainingOperands.contains(absorbingElement)) {
            return absorbingElement;
        }
        remainingOperands.remove(identityElement);
        return remainingOperands.size() == 1
                ? remainingOperands.getFirst()
                : make(operator, List.copyOf(remainingOperands));
    }

    /// Converts a truth table to a decision diagram.
    ///
    /// @param trueRows the true rows; bit `i` of a row's number is the value of fact
    ///   `inputs[i]`
    public static Formula table(ImmutableIntArray inputs, BitSet trueRows) {
        return table(inputs, trueRows, inputs.length(), 0);
    }

    private static Formula table(
            ImmutableIntArray inputs, BitSet trueRows, int inputCount, int firstRow) {
        int end = firstRow + (1 << inputCount);
        int firstTrue = trueRows.nextSetBit(firstRow);
        if (firstTrue < 0 || firstTrue >= end || trueRows.nextClearBit(firstRow) >= end) {
            return of(firstTrue == firstRow);
        }
        var ifFalse = table(inputs, trueRows, inputCount - 1, firstRow);
        var ifTrue = table(inputs, trueRows, inputCount - 1, firstRow + (1 << (inputCount - 1)));
        var input = fact(inputs.get(inputCount - 1));
        return ifFalse == ifTrue
                ? ifFalse
                : or(List.of(and(input, ifTrue), and(not(input), ifFalse)));
    }

    public Operator operator() {
        return operator;
    }

    public List<Formula> operands() {
        return operands;
    }

    /// Returns the facts of an [Operator#ANY] formula in ascending order.
    public IntStream facts() {
        return facts.stream();
    }

    public boolean isFalse() {
        return this == FALSE;
    }

    /// Evaluates a condition on one state.
    public boolean holds(BitSet state) {
        return holds(state, null);
    }

    /// Evaluates a condition on a step.
    ///
    /// @param after the successor state; null if the step leaves the domains
    public boolean holds(BitSet before, @Nullable BitSet after) {
        return switch (operator) {
            case ANY -> facts.intersects(before);
            case NOT -> !operands.getFirst().holds(before, after);
            case AND -> !hasOperand(false, before, after);
            case OR -> hasOperand(true, before, after);
            case NEXT -> after != null && operands.getFirst().holds(after);
            case ESCAPES -> after == null;
        };
    }

    private boolean hasOperand(boolean value, BitSet before, @Nullable BitSet after) {
        for (var operand : operands) {
            if (operand.holds(before, after) == value) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || other instanceof Formula that
                        && hash == that.hash
                        && operator == that.operator
                        && operands.equals(that.operands)
                        && facts.equals(that.facts);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
