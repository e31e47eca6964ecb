package dev.ironwright.prover.logic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Evaluates the axioms about sizes on all triples of sets of four hosts, one of which is outside the role.
class AggregateAxiomsTest {
    private static final int HOSTS = 4;

    private static Term hostsWhere(int limit, UnaryOperator<Term> condition) {
        var index = Term.freshVariable(false);
        return Terms.exists(
                List.of(index),
                Terms.below(index, Term.number(limit)),
                Terms.and(condition.apply(index), Terms.yieldTuple(List.of(Terms.ZERO, index))));
    }

    /// The ranks are sampled, so each set is evaluated with several of them.
    @Test
    void axiomsAboutPositionsAreTrue() {
        var aggregates = new Aggregates();
        var members = hostsWhere(6, it -> Term.function("a", true, List.of(it)));
        var second = aggregates.eliminate(Terms.nth(members, Terms.ONE), false);
        var axioms =
                AggregateAxioms.of(
                        aggregates, List.of(second), List.of(), AggregateAxioms.Selection.ALL);
        for (long bits = 0; bits < 1 << 6; bits++) {
            long mask = bits;
            var set =
                    new Interpretation(
                            aggregates, Map.of(), (_, it) -> (mask >> it.getFirst()) & 1);
            long rest = bits & (bits - 1);
            assertEquals(rest == 0 ? -1 : Long.numberOfTrailingZeros(rest), set.evaluate(second));
            axioms.forEach(axiom -> assertTrue(set.satisfies(axiom), () -> mask + ": " + axiom));
        }
    }

    @ParameterizedTest
    @EnumSource
    void axiomsAreTrue(AggregateAxioms.Selection selection) {
        var aggregates = new Aggregates();
        var names = List.of("a", "b", "c");
        var sizes =
                Values.map(
                        names,
                        name ->
                                aggregates.eliminate(
                                        Terms.size(
                                                hostsWhere(
                                                        HOSTS,
                                                        it ->
                                                                Term.function(
                                                                        name, true, List.of(it)))),
                                        false));
        var role =
                new AggregateAxioms.Universe(
                        hostsWhere(HOSTS - 1, _ -> Terms.TRUE), Term.number(HOSTS - 1));
        // The first two sets are compared with the third, as quorums are with a configuration.
        var formulas =
                Values.map(
                        sizes.subList(0, 2),
                        it -> Terms.equal(Terms.times(Term.number(2), it), sizes.getLast()));
        var axioms = AggregateAxioms.of(aggregates, formulas, List.of(role), selection);
        assertFalse(axioms.isEmpty());
        for (long bits = 0; bits < 1 << (3 * HOSTS); bits++) {
            long members = bits;
            var sets =
                    new Interpretation(
                            aggregates,
                            Map.of(),
                            (name, host) ->
                                    (members
                                                    >> ((long) names.indexOf(name) * HOSTS
                                                            + host.getFirst()))
                                            & 1);
            axioms.forEach(
                    axiom -> assertTrue(sets.satisfies(axiom), () -> members + ": " + axiom));
        }
    }
}
