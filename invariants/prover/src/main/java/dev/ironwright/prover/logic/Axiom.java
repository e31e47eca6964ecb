package dev.ironwright.prover.logic;

import java.util.List;

/// A fact for all values of some variables, which is instantiated where all terms of a trigger occur.
public record Axiom(List<Term> variables, List<List<Term>> triggers, Term fact) {
    public Term toTerm(Aggregates aggregates) {
        var patterns =
                triggers.stream().map(it -> Term.apply(Operator.PATTERN, false, it)).toList();
        return Terms.axiom(variables, patterns, aggregates.eliminate(fact, false));
    }
}
