package dev.ironwright.prover.liveness;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// Replaces quantifiers by instances, which the solver's triggers would either miss or produce without end.
final class Instantiation {
    private static final int MAX_EXPANDED_RANGE = 4;

    private Instantiation() {}

    /// Returns an equivalent formula that does not quantify over small ranges, such as those of enums.
    static Term expandSmallRanges(Term formula) {
        return Rewriter.replace(formula, Instantiation::expand);
    }

    private static @Nullable Term expand(Term term) {
        if (!isOverRange(term)
                || !sizeOf(term).isNumber()
                || sizeOf(term).value() > MAX_EXPANDED_RANGE) {
            // The rewriter would rename the variable, but not inside a replacement.
            return term.is(Operator.EXISTS)
                    ? Terms.exists(
                            term.argument(0).arguments(),
                            term.argument(1),
                            expandSmallRanges(term.argument(2)))
                    : null;
        }
        var indices = Values.range(0, MAX_EXPANDED_RANGE - 1);
        return Terms.or(
                Values.map(indices, it -> expandSmallRanges(instanceAt(term, Term.number(it)))));
    }

    /// Weakens each conjunct about all hosts of a role to the claim's hosts, if it has any of that role.
    static Term restrictTo(TemporalClaim claim, Term formula) {
        var ranges = Values.filter(claim.applies().conjuncts(), it -> it.is(Operator.BELOW));
        return Terms.and(Values.map(formula.conjuncts(), it -> restrict(it, ranges)));
    }

    private static Term restrict(Term conjunct, List<Term> ranges) {
        if (!conjunct.is(Operator.NOT) || !isOverRange(conjunct.argument(0))) {
            return conjunct;
        }
        var exists = conjunct.argument(0);
        var instances =
                ranges.stream()
                        .filter(it -> it.argument(1).equals(sizeOf(exists)))
                        .map(it -> instanceAt(exists, it.argument(0)))
                        .toList();
        return instances.isEmpty() ? conjunct : Terms.not(Terms.or(instances));
    }

    private static boolean isOverRange(Term term) {
        return term.is(Operator.EXISTS)
                && !term.yields()
                && term.argument(1).is(Operator.BELOW)
                && term.argument(0).arguments().equals(List.of(term.argument(1).argument(0)));
    }

    private static Term sizeOf(Term exists) {
        return exists.argument(1).argument(1);
    }

    private static Term instanceAt(Term exists, Term index) {
        var body = Terms.and(exists.argument(1), exists.argument(2));
        return Rewriter.substitute(body, Map.of(exists.argument(0).argument(0), index));
    }
}
