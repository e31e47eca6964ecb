package dev.ironwright.invariants.claims.monitor;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.invariants.claims.cache.ClaimTable;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The reachability goals of a model, and the set of those that a search has reached. Sets of
/// goals are bit sets in a `long`. Thread-safe.
final class GoalTables {

    private static final int MAX_GOALS = Long.SIZE;

    private final ClaimTable[] goals;
    private final AtomicLong reachedGoals = new AtomicLong();

    GoalTables(ClaimTable[] goals) {
        if (goals.length > MAX_GOALS) {
            throw new IllegalArgumentException(
                    ("the model has %d reachability goals, but at most 64 are supported;"
                                    + " remove or combine some")
                            .formatted(goals.length));
        }
        this.goals = goals;
    }

    List<String> names() {
        return Stream.of(goals).map(goal -> goal.type().name()).toList();
    }

    /// Returns the names of the goals that a state satisfies.
    List<String> namesReachedIn(int[] state) {
        return Stream.of(goals)
                .filter(goal -> goal.isReachedIn(Arrival.at(state)))
                .map(goal -> goal.type().name())
                .toList();
    }

    boolean isReachedIn(int goal, Arrival state) {
        return goals[goal].isReachedIn(state);
    }

    /// Returns the open goals that a state satisfies, and marks them as reached.
    long checkOpenGoals(Arrival state) {
        long unreachedGoals = openGoals();
        if (unreachedGoals == 0) {
            return 0;
        }
        long newlyReachedGoals = 0;
        for (int goal = 0; goal < goals.length; goal++) {
            boolean isOpen = (unreachedGoals & 1L << goal) != 0;
            if (isOpen && goals[goal].isReachedIn(state)) {
                newlyReachedGoals |= 1L << goal;
            }
        }
        markReached(newlyReachedGoals);
        return newlyReachedGoals;
    }

    void markReached(long newlyReachedGoals) {
        if (newlyReachedGoals != 0) {
            reachedGoals.accumulateAndGet(
                    newlyReachedGoals, (previous, addedGoals) -> previous | addedGoals);
        }
    }

    /// Returns the goals that have not been reached.
    long openGoals() {
        long allGoals = goals.length == MAX_GOALS ? -1L : (1L << goals.length) - 1;
        return allGoals & ~reachedGoals.get();
    }

    List<ClaimTable> reachedTables() {
        return IntStream.range(0, goals.length)
                .filter(goal -> (reachedGoals.get() >>> goal & 1) != 0)
                .mapToObj(goal -> goals[goal])
                .toList();
    }
}
