package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Replaces the quantifiers that contain sizes by instances for the hosts and packets of a
/// goal.
///
/// A query then counts a fixed number of sets. Otherwise each host that an axiom names yields
/// new sets, and each of those new axioms. The result is satisfiable if the original formulas
/// are.
public final class CountingInstances {
    private final Set<Term> guards = new LinkedHashSet<>();
    private int witnessCount;

    /// @param goal a formula whose outer existential variables have been named
    public CountingInstances(Term goal) {
        goal.forEachSubterm(it -> {
            if (it.isClosed() && (it.is(Operator.BELOW) || it.is(Operator.FUNCTION))) {
                guards.add(it);
            }
        });
    }

    /// Weakens a closed formula that is asserted.
    public Term weaken(Term formula) {
        if (!Aggregates.occurIn(formula)) {
            return formula;
        }
        if (formula.is(Operator.AND) || formula.is(Operator.OR)) {
            return Rewriter.rebuild(formula, Values.map(formula.arguments(), this::weaken));
        }
        if (formula.is(Operator.EXISTS)) {
            var witnesses = new HashMap<Term, Term>();
            for (var variable : formula.argument(0).arguments()) {
                var name = "instance!" + witnessCount++;
                witnesses.put(variable, Term.function(name, variable.isBoolean(), List.of()));
            }
            return weaken(instanceOf(formula, witnesses));
        }
        if (formula.is(Operator.NOT) && formula.argument(0).is(Operator.EXISTS)) {
            var denied = formula.argument(0);
            return Terms.and(
                    guards.stream()
                            .flatMap(it -> match(denied, it).stream())
                            .distinct()
                            .map(it -> weaken(Terms.not(instanceOf(denied, it))))
                            .toList());
        }
        return formula;
    }

    private static Term instanceOf(Term quantifier, Map<Term, Term> values) {
        var body = Terms.and(quantifier.argument(1), quantifier.argument(2));
        return Rewriter.substitute(body, values);
    }

    /// Returns values for all variables of a quantifier, if its guard resembles a term.
    private static Optional<Map<Term, Term>> match(Term quantifier, Term term) {
        var variables = quantifier.argument(0).arguments();
        var guard = quantifier.argument(1);
        var pattern = guard.is(Operator.LESS) ? guard.argument(1) : guard;
        if (pattern.operator() != term.operator()
                || !pattern.name().equals(term.name())
                || pattern.is(Operator.BELOW) && !pattern.argument(1).equals(term.argument(1))
                || !pattern.arguments().containsAll(variables)) {
            return Optional.empty();
        }
        var values = new HashMap<Term, Term>();
        variables.forEach(it -> values.put(it, term.argument(pattern.arguments().indexOf(it))));
        return Optional.of(values);
    }
}
