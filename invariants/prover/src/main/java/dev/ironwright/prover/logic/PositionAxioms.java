package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates.Member;

import java.util.List;
import java.util.function.UnaryOperator;

/// The facts about [Operator#NTH], which lists a set of integers in ascending order. For a filtered
/// list, these integers are the positions of its elements in the original list.
///
/// No instance names a new rank, other than the first, the last, and that of a member that the
/// query mentions. Instantiation therefore ends.
///
/// @param set an arbitrary set of a family, whose aggregate is its size
/// @param function the name of the function that stands for `nth`
record PositionAxioms(Member set, String function) {

    List<Term> all() {
        var rank = Term.freshVariable(false);
        var laterRank = Term.freshVariable(false);
        var parameters = set.arguments();
        return List.of(
                Terms.axiom(parameters, List.of(size()), ofWholeSet()),
                Terms.axiom(Values.append(parameters, rank), List.of(at(rank)), ofRank(rank)),
                Terms.axiom(
                        Values.concat(parameters, List.of(rank, laterRank)),
                        List.of(at(rank), at(laterRank)),
                        ofPair(rank, laterRank)));
    }

    private Term size() {
        return set.aggregate();
    }

    private Term lastRank() {
        return Terms.minus(size(), Terms.ONE);
    }

    private Term at(Term rank) {
        return Term.function(function, false, Values.append(set.arguments(), rank));
    }

    private Term any(UnaryOperator<Term> condition) {
        return set.anyMatch(tuple -> condition.apply(tuple.getLast()));
    }

    private Term contains(Term number) {
        return any(it -> Terms.equal(it, number));
    }

    /// Every member has a rank. A set that spans more numbers than it has members has a gap.
    private Term ofWholeSet() {
        var first = at(Terms.ZERO);
        var last = at(lastRank());
        var hasGap =
                any(it ->
                        Terms.and(
                                Terms.less(it, last),
                                Terms.not(contains(Terms.plus(it, Terms.ONE)))));
        return Terms.and(
                Terms.atMost(Terms.ZERO, size()),
                Terms.not(any(it -> Terms.not(Terms.and(hasRank(it), isBetween(it, first, last))))),
                Terms.implies(
                        Terms.and(
                                Terms.less(Terms.ZERO, size()),
                                Terms.less(lastRank(), Terms.minus(last, first))),
                        hasGap));
    }

    private static Term isBetween(Term number, Term first, Term last) {
        return Terms.and(Terms.atMost(first, number), Terms.atMost(number, last));
    }

    private Term hasRank(Term member) {
        var rank = Term.freshVariable(false);
        return Terms.exists(
                List.of(rank), Terms.below(rank, size()), Terms.equal(at(rank), member));
    }

    private Term ofRank(Term rank) {
        return Terms.conditional(
                Terms.below(rank, size()),
                contains(at(rank)),
                Terms.equal(at(rank), Term.number(-1)));
    }

    /// Members ascend by at least one for each rank.
    private Term ofPair(Term rank, Term laterRank) {
        return Terms.implies(
                Terms.and(Terms.below(rank, laterRank), Terms.less(laterRank, size())),
                Terms.atMost(Terms.minus(laterRank, rank), Terms.minus(at(laterRank), at(rank))));
    }
}
