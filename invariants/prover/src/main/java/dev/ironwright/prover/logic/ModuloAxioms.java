package dev.ironwright.prover.logic;

import java.util.ArrayList;
import java.util.List;

/// Facts about the remainder of a division by a variable, which the solver leaves uninterpreted.
public final class ModuloAxioms {
    /// The function that stands for `Math.floorMod`.
    public static final String FUNCTION = "floorMod!";

    private ModuloAxioms() {}

    /// Returns the range, the first turns and the period of the function, if the formulas use it.
    public static List<Term> of(List<Term> formulas) {
        if (formulas.stream()
                .noneMatch(formula -> formula.anySubterm(it -> it.name().equals(FUNCTION)))) {
            return List.of();
        }
        var x = Term.freshVariable(false);
        var y = Term.freshVariable(false);
        var n = Term.freshVariable(false);
        var ofX = Term.function(FUNCTION, false, List.of(x, n));
        var ofY = Term.function(FUNCTION, false, List.of(y, n));

        var facts = new ArrayList<Term>();
        facts.add(Terms.implies(Terms.less(Terms.ZERO, n), Terms.within(ofX, Terms.ZERO, n)));
        // A call has cases for one turn in each direction, in which the function triggers nothing.
        for (int turns = -2; turns <= 2; turns++) {
            var value = Terms.plus(x, Terms.times(Term.number(turns), n));
            facts.add(Terms.implies(Terms.within(value, Terms.ZERO, n), Terms.equal(ofX, value)));
        }
        var period = Terms.implies(Terms.equal(y, Terms.plus(x, n)), Terms.equal(ofX, ofY));
        return List.of(
                Terms.axiom(List.of(x, n), List.of(ofX), Terms.and(facts)),
                Terms.axiom(List.of(x, y, n), List.of(ofX, ofY), period));
    }
}
