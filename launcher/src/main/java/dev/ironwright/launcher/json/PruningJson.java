package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Edge;

import java.util.List;

/// The keys that report where a model's constraints and clock bounds pruned the search.
record PruningJson(
        @SerializedName("leftOut") List<PrunedStates> pruned,
        @SerializedName("beyond") List<String> violatedConstraints,
        long stoppedByClocks)
        implements Json.Section {

    record PrunedStates(String constraint, long states, boolean atLeast) {}

    static PruningJson of(Edge edge) {
        return new PruningJson(
                Json.list(
                        edge.leftOut(),
                        it -> new PrunedStates(it.constraint(), it.states(), it.atLeast())),
                edge.beyond(),
                edge.stopped());
    }
}
