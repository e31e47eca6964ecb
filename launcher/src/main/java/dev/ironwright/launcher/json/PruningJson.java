package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Edge;

import java.util.List;

/// The keys that report where a model's constraints and clock bounds pruned the search.
record PruningJson(
        @SerializedName("leftOut") List<PrunedStates> pruned,
        @SerializedName("beyond") List<String> violatedConstraints,
        long stoppedByClocks)
        implements Json.InlinedSection {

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
