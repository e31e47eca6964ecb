package dev.ironwright.prover.solver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.prover.logic.ModuloAxioms;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests that the abstraction of lengths and remainders refutes no satisfiable goal.
class BoundedTacticTest {
    private static final Term X = Term.function("x", false, List.of());
    private static final Term Y = Term.function("y", false, List.of());
    private static final Term N = Term.function("n", false, List.of());

    private static boolean refutes(Term... conjuncts) {
        var query = Tactic.BOUNDED.query(List.of(), Terms.and(conjuncts), List.of(), List.of());
        var script = SmtLib.script(query.orElseThrow(), List.of());
        return Z3.check(script, Tactic.BOUNDED.options(0), () -> false) == Answer.UNSAT;
    }

    private static Term remainderOf(Term dividend) {
        var call = Term.function(ModuloAxioms.FUNCTION, false, List.of(dividend, N));
        return Terms.conditional(Terms.within(dividend, Terms.ZERO, N), dividend, call);
    }

    @Test
    void lengthKeepsItsValue() {
        var stored = Term.function("log.length", false, List.of(X));
        var length = Terms.conditional(Terms.less(stored, Terms.ZERO), Terms.ZERO, stored);
        for (int value = -1; value <= 1; value++) {
            var isStored = Terms.equal(stored, Term.number(value));
            assertEquals(value <= 0, refutes(isStored, Terms.less(Terms.ZERO, stored)));
            assertEquals(value >= 0, refutes(isStored, Terms.less(stored, Terms.ZERO)));
            for (int claimed = -1; claimed <= 1; claimed++) {
                var isClaimed = Terms.equal(Y, Term.number(claimed));
                assertEquals(
                        claimed != Math.max(value, 0),
                        refutes(isStored, isClaimed, Terms.equal(length, Y)));
            }
        }
    }

    @Test
    void onlyTheSameRemainderOfEqualOperandsIsEqual() {
        var ofX = remainderOf(X);
        var differ = Terms.not(Terms.equal(ofX, remainderOf(Y)));
        var variant = Terms.conditional(Terms.less(X, N), ofX, N);

        assertTrue(refutes(differ, Terms.equal(X, Y)));
        assertFalse(refutes(differ));
        assertFalse(refutes(Terms.not(Terms.equal(ofX, variant))));
    }
}
