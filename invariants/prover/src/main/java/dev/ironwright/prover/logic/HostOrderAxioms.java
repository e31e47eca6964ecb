package dev.ironwright.prover.logic;

import dev.ironwright.prover.logic.Aggregates.Member;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Relates the size of a set of hosts to their indices, which run from 0 without gaps.
///
/// Byzantine models make the first or the last f hosts faulty. The size of `plus(votes,
/// voter)` is translated to that of `votes` plus one, so f + 1 votes are a set of f and a
/// host outside it.
///
/// @param universe the hosts of a role
record HostOrderAxioms(Member universe) {

    /// Returns true if a formula compares the index of a host by order, except to test its
    /// range.
    boolean canHelp(List<Term> formulas) {
        var all = Terms.and(formulas);
        var indices = new HashSet<Term>();
        all.forEachSubterm(it -> {
            if (it.is(Operator.BELOW) && it.argument(1).equals(universe.aggregate())) {
                indices.add(it.argument(0));
            }
        });
        return all.anySubterm(it ->
                it.is(Operator.LESS)
                        && !it.argument(1).equals(Terms.ZERO)
                        && !it.argument(1).equals(universe.aggregate())
                        && hasSummandIn(it, indices));
    }

    private static boolean hasSummandIn(Term term, Set<Term> summands) {
        return term.arguments().stream()
                .anyMatch(it ->
                        it.is(Operator.PLUS) || it.is(Operator.MINUS)
                                ? hasSummandIn(it, summands)
                                : !it.isNumber() && summands.contains(it));
    }

    /// A set of k hosts that lacks one of the first k has a later one. Likewise for the last
    /// k.
    Term displacement(Member set) {
        var lastIndex = Terms.minus(universe.aggregate(), Terms.ONE);
        return Terms.implies(
                set.isSubsetOf(universe),
                Terms.and(
                        displacement(set, index -> index),
                        displacement(set, index -> Terms.minus(lastIndex, index))));
    }

    private Term displacement(Member set, UnaryOperator<Term> rank) {
        return Terms.implies(
                universe.anyMatch(it ->
                        Terms.and(
                                Terms.less(rank.apply(it.getLast()), set.aggregate()),
                                Terms.not(set.contains(it)))),
                set.anyMatch(it -> Terms.atMost(set.aggregate(), rank.apply(it.getLast()))));
    }
}
