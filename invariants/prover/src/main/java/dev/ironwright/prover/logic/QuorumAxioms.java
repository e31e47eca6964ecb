package dev.ironwright.prover.logic;

import dev.ironwright.prover.logic.Aggregates.Member;

import java.util.List;
import java.util.function.Function;

/// Compares sets of hosts that are a few members short of a quorum.
///
/// The size of `plus(votes, voter)` is translated to that of `votes`, plus one if the voter is
/// new, and a host that counts itself adds one more. These axioms account for such hosts.
///
/// @param universe the hosts of a role
/// @param extraHosts the number of hosts outside the sets up to which the axioms count
record QuorumAxioms(Member universe, int extraHosts) {

    /// A subset is smaller than its superset by at least the number of hosts that it lacks.
    Term inclusion(Member subset, Member superset) {
        var difference = Terms.minus(superset.aggregate(), subset.aggregate());
        Function<List<Term>, Term> isLacking =
                it -> Terms.and(superset.contains(it), Terms.not(subset.contains(it)));
        return Terms.implies(
                subset.isSubsetOf(superset), Terms.not(exceeds(isLacking, difference, 0)));
    }

    /// Two disjoint subsets and the hosts that are in neither fit into the universe.
    Term intersection(Member first, Member second) {
        var remainder =
                Terms.minus(
                        universe.aggregate(), Terms.plus(first.aggregate(), second.aggregate()));
        Function<List<Term>, Term> isInNeither =
                it -> Terms.not(Terms.or(first.contains(it), second.contains(it)));
        return Terms.implies(
                Terms.and(
                        first.isSubsetOf(universe),
                        second.isSubsetOf(universe),
                        exceeds(isInNeither, remainder, 0)),
                first.anyMatch(second::contains));
    }

    /// Like [#intersection], but one host of the two sets may be outside the universe.
    /// Majorities of two configurations that differ by one member therefore intersect.
    Term nearIntersection(Member first, Member second) {
        Function<Function<List<Term>, Term>, Term> anyOutside =
                condition -> {
                    Function<List<Term>, Term> isOutside =
                            it -> Terms.and(Terms.not(universe.contains(it)), condition.apply(it));
                    return Terms.or(first.anyMatch(isOutside), second.anyMatch(isOutside));
                };
        var remainder =
                Terms.minus(
                        universe.aggregate(), Terms.plus(first.aggregate(), second.aggregate()));
        Function<List<Term>, Term> isInNeither =
                it -> Terms.not(Terms.or(first.contains(it), second.contains(it)));
        var exceedsByTwo = exceeds(isInNeither, Terms.plus(remainder, Terms.ONE), 0);
        Function<List<Term>, Term> hasAnother =
                host -> anyOutside.apply(it -> Terms.not(Terms.equal(host, it)));
        return Terms.implies(
                exceeds(isInNeither, remainder, 0),
                Terms.or(
                        first.anyMatch(second::contains),
                        anyOutside.apply(it -> Terms.implies(exceedsByTwo, hasAnother.apply(it)))));
    }

    /// Returns a formula that implies that `counted` plus the number of hosts that satisfy a
    /// condition exceeds a limit. The converse holds if the limit is below `extraHosts`.
    private Term exceeds(Function<List<Term>, Term> condition, Term limit, int counted) {
        var isExceeded = Terms.less(limit, Term.number(counted));
        if (counted == extraHosts) {
            return isExceeded;
        }
        var withAnotherHost =
                universe.anyMatch(host -> {
                    Function<List<Term>, Term> isFurther =
                            it -> Terms.and(condition.apply(it), Terms.not(Terms.equal(host, it)));
                    return Terms.and(condition.apply(host), exceeds(isFurther, limit, counted + 1));
                });
        return Terms.or(
                isExceeded, Terms.and(Terms.less(limit, Term.number(extraHosts)), withAnotherHost));
    }
}
