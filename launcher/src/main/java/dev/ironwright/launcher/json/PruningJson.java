package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Edge;

import java.util.List;

/// The keys that report where a model's constraints and clock bounds pruned the search.
///
/// @param pruned Each element counts the states that one constraint pruned.
/// @param violatedConstraints These constraints are false in the last state of the
///     counterexample.
/// @param stoppedByClocks This number of states can progress only after the last tick.
record PruningJson(
        @SerializedName("leftOut") List<PrunedStates> pruned,
        @SerializedName("beyond") List<String> violatedConstraints,
        long stoppedByClocks)
        implements Json.InlinedSection {

    /// The states that one constraint pruned.
    ///
    /// @param constraint This is the name of the constraint.
    /// @param states The constraint pruned this number of distinct states.
    /// @param atLeast This is true if the number is a lower bound, because the search was
    ///     resumed.
    record PrunedStates(String constraint, long states, boolean atLeast) {}

    static PruningJson of(Edge pruningStatistics) {
        return new PruningJson(
                Json.mapToList(
                        pruningStatistics.leftOut(),
                        it -> new PrunedStates(it.constraint(), it.states(), it.atLeast())),
                pruningStatistics.beyond(),
                pruningStatistics.stopped());
    }
}
