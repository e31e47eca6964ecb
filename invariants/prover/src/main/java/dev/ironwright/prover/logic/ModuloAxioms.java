package dev.ironwright.prover.logic;

import java.util.ArrayList;
import java.util.List;

/// Facts about a division by a variable and its remainder, which the solver leaves uninterpreted.
public final class ModuloAxioms {
    /// The function that stands for `Math.floorMod`.
    public static final String FUNCTION = "floorMod!";

    /// The function that stands for `Math.floorDiv`.
    public static final String FLOOR_DIV = "floorDiv!";

    /// The function that stands for `/`. It has no facts, except where [#FLOOR_DIV] has its operands.
    public static final String QUOTIENT = "quotient!";

    private ModuloAxioms() {}

    /// Returns the facts about those functions that the formulas use.
    public static List<Term> of(List<Term> formulas) {
        var axioms = new ArrayList<Term>();
        if (use(formulas, FUNCTION)) {
            axioms.addAll(ofRemainder());
        }
        if (use(formulas, FLOOR_DIV)) {
            axioms.add(ofDivision());
        }
        return axioms;
    }

    private static boolean use(List<Term> formulas, String function) {
        return formulas.stream()
                .anyMatch(formula -> formula.anySubterm(it -> it.name().equals(function)));
    }

    /// Returns the definition of a division by a positive number.
    private static Term ofDivision() {
        var x = Term.freshVariable(false);
        var n = Term.freshVariable(false);
        var operands = List.of(x, n);
        var quotient = Term.function(FLOOR_DIV, false, operands);
        var rest = Terms.minus(x, Terms.times(quotient, n));
        var isTruncated =
                Terms.and(
                        Terms.atMost(Terms.ZERO, quotient),
                        Terms.equal(quotient, Term.function(QUOTIENT, false, operands)));
        var facts =
                Terms.and(
                        Terms.within(rest, Terms.ZERO, n),
                        Terms.equal(rest, Term.function(FUNCTION, false, operands)),
                        Terms.implies(Terms.atMost(Terms.ZERO, x), isTruncated));
        return Terms.axiom(
                operands, List.of(quotient), Terms.implies(Terms.less(Terms.ZERO, n), facts));
    }

    /// Returns the range, the first turns and the period of a remainder.
    private static List<Term> ofRemainder() {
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
