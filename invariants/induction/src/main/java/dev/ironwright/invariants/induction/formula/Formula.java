package dev.ironwright.invariants.induction.formula;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.budget.Work;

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

    public static final Formula TRUE = intern(Operator.AND, List.of());
    public static final Formula FALSE = intern(Operator.OR, List.of());

    /// The step throws an exception, or its result is outside the domains.
    public static final Formula LEAVES_DOMAINS = intern(Operator.ESCAPES, List.of());

    private final Operator operator;
    private final List<Formula> operands;
    private final BitSet factIds;
    private final int threshold;
    private final int hash;

    /// The kind of a formula.
    public enum Operator {
        /// At least one of a set of facts holds.
        ANY,
        NOT,
        AND,
        OR,
        /// At least [Formula#threshold] operands hold. A repeated operand counts each time.
        AT_LEAST,
        /// The step stays within the domains, and the operand holds after it.
        NEXT,
        ESCAPES
    }

    private Formula(Operator operator, List<Formula> operands, BitSet factIds, int threshold) {
        this.threshold = threshold;
        this.operator = operator;
        this.operands = operands;
        this.factIds = factIds;
        hash =
                Integer.rotateLeft(
                        0x9E3779B1 * (Objects.hash(operator.name(), operands, factIds) + threshold),
                        15);
    }

    private static Formula intern(Operator operator, List<Formula> operands) {
        return INTERNER.intern(new Formula(operator, operands, NO_FACTS, 0));
    }

    public static Formula of(boolean value) {
        return value ? TRUE : FALSE;
    }

    public static Formula ofFact(int factId) {
        var singleFactSet = new BitSet();
        singleFactSet.set(factId);
        return anyFactOf(singleFactSet);
    }

    public static Formula anyFactOf(BitSet factIds) {
        return factIds.isEmpty()
                ? FALSE
                : INTERNER.intern(
                        new Formula(Operator.ANY, List.of(), (BitSet) factIds.clone(), 0));
    }

    public static Formula not(Formula operand) {
        if (operand == TRUE || operand == FALSE) {
            return of(operand == FALSE);
        }
        return operand.operator == Operator.NOT
                ? operand.operands.getFirst()
                : intern(Operator.NOT, List.of(operand));
    }

    public static Formula inNextState(Formula operand) {
        return operand == FALSE ? FALSE : intern(Operator.NEXT, List.of(operand));
    }

    public static Formula and(Formula leftOperand, Formula rightOperand) {
        return and(List.of(leftOperand, rightOperand));
    }

    public static Formula and(List<Formula> operands) {
        Work.FORMULA_NODE.charge(1);
        return combine(Operator.AND, operands, TRUE, FALSE);
    }

    public static Formula or(List<Formula> operands) {
        Work.FORMULA_NODE.charge(1);
        return combine(Operator.OR, operands, FALSE, TRUE);
    }

    /// Returns the condition that at least `count` of the operands hold.
    public static Formula atLeast(int count, List<Formula> operands) {
        var undecided = operands.stream().filter(it -> it != TRUE && it != FALSE).toList();
        long threshold = count - operands.stream().filter(it -> it == TRUE).count();
        if (threshold <= 0 || threshold > undecided.size()) {
            return of(threshold <= 0);
        }
        if (threshold == 1) {
            return or(undecided);
        }
        return threshold == undecided.size()
                ? and(undecided)
                : INTERNER.intern(
                        new Formula(Operator.AT_LEAST, undecided, NO_FACTS, (int) threshold));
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
                : intern(operator, List.copyOf(remainingOperands));
    }

    /// Converts a truth table to a decision diagram.
    ///
    /// @param trueRows the true rows; bit `i` of a row's number is the value of fact
    ///   `inputFactIds[i]`
    public static Formula fromTruthTable(ImmutableIntArray inputFactIds, BitSet trueRows) {
        return fromTruthTable(inputFactIds, trueRows, inputFactIds.length(), 0);
    }

    private static Formula fromTruthTable(
            ImmutableIntArray inputFactIds, BitSet trueRows, int inputCount, int firstRow) {
        int endRow = firstRow + (1 << inputCount);
        int firstTrueRow = trueRows.nextSetBit(firstRow);
        if (firstTrueRow < 0
                || firstTrueRow >= endRow
                || trueRows.nextClearBit(firstRow) >= endRow) {
            return of(firstTrueRow == firstRow);
        }
        var falseBranch = fromTruthTable(inputFactIds, trueRows, inputCount - 1, firstRow);
        var trueBranch =
                fromTruthTable(
                        inputFactIds, trueRows, inputCount - 1, firstRow + (1 << (inputCount - 1)));
        var inputCondition = ofFact(inputFactIds.get(inputCount - 1));
        return falseBranch == trueBranch
                ? falseBranch
                : or(
                        List.of(
                                and(inputCondition, trueBranch),
                                and(not(inputCondition), falseBranch)));
    }

    public Operator operator() {
        return operator;
    }

    public List<Formula> operands() {
        return operands;
    }

    /// Returns the facts of an [Operator#ANY] formula in ascending order.
    public IntStream factIds() {
        return factIds.stream();
    }

    /// Returns how many operands of an [Operator#AT_LEAST] formula must hold.
    public int threshold() {
        return threshold;
    }

    public boolean isFalse() {
        return this == FALSE;
    }

    /// Evaluates a condition on one state.
    public boolean holds(BitSet stateFacts) {
        return holds(stateFacts, null);
    }

    /// Evaluates a condition on a step.
    ///
    /// @param factsAfter the successor state; null if the step leaves the domains
    public boolean holds(BitSet factsBefore, @Nullable BitSet factsAfter) {
        return switch (operator) {
            case ANY -> factIds.intersects(factsBefore);
            case NOT -> !operands.getFirst().holds(factsBefore, factsAfter);
            case AND -> !hasOperandWithValue(false, factsBefore, factsAfter);
            case OR -> hasOperandWithValue(true, factsBefore, factsAfter);
            case AT_LEAST ->
                    operands.stream().filter(it -> it.holds(factsBefore, factsAfter)).count()
                            >= threshold;
            case NEXT -> factsAfter != null && operands.getFirst().holds(factsAfter);
            case ESCAPES -> factsAfter == null;
        };
    }

    private boolean hasOperandWithValue(
            boolean truthValue, BitSet factsBefore, @Nullable BitSet factsAfter) {
        for (var operand : operands) {
            if (operand.holds(factsBefore, factsAfter) == truthValue) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || other instanceof Formula otherFormula
                        && hash == otherFormula.hash
                        && operator == otherFormula.operator
                        && threshold == otherFormula.threshold
                        && operands.equals(otherFormula.operands)
                        && factIds.equals(otherFormula.factIds);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
