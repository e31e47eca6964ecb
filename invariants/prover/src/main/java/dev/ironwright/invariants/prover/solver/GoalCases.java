package dev.ironwright.invariants.prover.solver;

import dev.ironwright.invariants.prover.logic.Operator;
import dev.ironwright.invariants.prover.logic.Rewriter;
import dev.ironwright.invariants.prover.logic.SmtLib;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Splits a goal into cases, such that it is satisfiable exactly if one of them is.
final class GoalCases {
    private int witnessCount;

    /// Names the witnesses of the goal's existential conjuncts. Then splits at the first equation
    /// that selects a value, or else at the largest disjunction.
    List<Term> split(Term goal) {
        for (var conjunct : goal.conjuncts()) {
            if (conjunct.is(Operator.EXISTS)) {
                return split(replaceConjunct(goal, conjunct, withNamedWitnesses(conjunct)));
            }
        }
        var equations = new ArrayList<Term>();
        goal.forEachSubterm(term -> {
            if (term.is(Operator.CONDITIONAL)
                    && term.argument(0).is(Operator.EQUAL)
                    && term.argument(0).isClosed()) {
                equations.add(term.argument(0));
            }
        });
        if (!equations.isEmpty()) {
            var equation = equations.getFirst();
            return List.of(
                    Terms.and(equation, Rewriter.substitute(goal, Map.of(equation, Terms.TRUE))),
                    Terms.and(
                            Terms.not(equation),
                            Rewriter.substitute(goal, Map.of(equation, Terms.FALSE))));
        }
        return goal.conjuncts().stream()
                .filter(conjunct -> conjunct.is(Operator.OR))
                .max(
                        Comparator.comparingInt(
                                disjunction -> SmtLib.canonicalText(disjunction).length()))
                .map(disjunction ->
                        Values.map(
                                disjunction.arguments(),
                                disjunct -> replaceConjunct(goal, disjunction, disjunct)))
                .orElse(List.of(goal));
    }

    private Term withNamedWitnesses(Term quantifier) {
        var witnessesByVariable = new HashMap<Term, Term>();
        for (var variable : quantifier.argument(0).arguments()) {
            witnessesByVariable.put(
                    variable,
                    Term.function(
                            SmtLib.WITNESS_PREFIX + witnessCount++,
                            variable.isBoolean(),
                            List.of()));
        }
        return Rewriter.substitute(
                Terms.and(quantifier.argument(1), quantifier.argument(2)), witnessesByVariable);
    }

    private static Term replaceConjunct(Term goal, Term replacedConjunct, Term replacement) {
        return Terms.and(
                Values.map(
                        goal.conjuncts(),
                        conjunct -> conjunct.equals(replacedConjunct) ? replacement : conjunct));
    }
}
