package dev.ironwright.prover.solver;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.AggregateAxioms.Universe;
import dev.ironwright.prover.logic.Term;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Adds the tactics about quorums to the others, if a query counts the hosts of a role.
///
/// They come early for a small query, which they usually decide at once. For a large one they come
/// last, so that they cost nothing if another tactic succeeds.
final class QuorumTactics {
    /// The number of subterms, in the premises and the goal, up to which a query is small.
    private static final int MAX_SMALL_SIZE = 2_000;

    private static final List<Tactic> EARLY = List.of(Tactic.QUORUM_INTERSECTIONS, Tactic.QUORUMS);

    private final boolean comparesWithGoal;
    private final boolean countsHosts;
    private final boolean isSmall;

    QuorumTactics(List<Term> premises, Term goal, List<Universe> universes) {
        Predicate<Term> counts =
                formula -> universes.stream().anyMatch(it -> it.isCountedIn(formula));
        boolean goalCounts = counts.test(goal);
        boolean premisesCount = premises.stream().anyMatch(counts);
        comparesWithGoal = goalCounts && premisesCount;
        countsHosts = goalCounts || premisesCount;
        isSmall = goal.size() + premises.stream().mapToLong(Term::size).sum() <= MAX_SMALL_SIZE;
    }

    /// Returns the tactics for low effort.
    List<Tactic> brief() {
        return Values.concat(first(), Tactic.BRIEF);
    }

    /// Returns the tactics for full effort.
    ///
    /// @param hasCases whether the goal is split into cases if they fail
    List<Tactic> full(boolean hasCases) {
        var tactics = new ArrayList<>(hasCases ? Tactic.CHEAP : Tactic.FULL);
        if (countsHosts && isSmall) {
            // Byzantine quorums need SPANS, and exhaust the limits of the tactics before it.
            tactics.remove(Tactic.SPANS);
            tactics.addAll(tactics.indexOf(Tactic.MARKED), Values.append(EARLY, Tactic.SPANS));
            tactics.add(tactics.indexOf(Tactic.GUIDED) + 1, Tactic.PARTIAL_QUORUMS);
            tactics.add(Tactic.ALL_QUORUMS);
        } else if (!hasCases) {
            tactics.addAll(all());
        }
        return Values.concat(first(), tactics);
    }

    /// Returns tactics that together have all axioms about quorums, if any can apply.
    List<Tactic> all() {
        return countsHosts
                ? Values.concat(EARLY, List.of(Tactic.PARTIAL_QUORUMS, Tactic.ALL_QUORUMS))
                : List.of();
    }

    /// Most steps only add hosts to a set, or only remove some, so one inclusion suffices.
    private List<Tactic> first() {
        return comparesWithGoal && isSmall ? List.of(Tactic.QUORUM_INCLUSIONS) : List.of();
    }
}
