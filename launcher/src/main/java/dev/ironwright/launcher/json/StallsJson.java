package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.itf.ItfWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The results of the search for stalls, in the output of a check or simulation.
///
/// @param stall null unless that search found the counterexample
record StallsJson(@Nullable Marks stall, List<Suspicion> suspectedStalls, Work stallSearch)
        implements Json.InlinedSection {
    record Marks(int start, List<Integer> lastingFaults) {}

    record Suspicion(
            String property,
            Map<String, JsonElement> tuple,
            int start,
            List<Integer> lastingFaults,
            int runs,
            int runSteps,
            JsonObject trace) {}

    record Work(long runs, List<String> searchedClaims, Map<String, String> skippedClaims) {}

    /// Returns the keys, which are absent if the model has no liveness claim.
    static Optional<StallsJson> of(
            String modelName, Loaded model, Instance instance, StallReport stalls) {
        if (ModelDescriptions.livenessNames(instance.model()).isEmpty()) {
            return Optional.empty();
        }
        var suspicions =
                Json.mapToList(
                        stalls.suspected(),
                        it ->
                                new Suspicion(
                                        it.claimName(),
                                        ModelJsonEncoder.encodeBinding(
                                                it.claimInstance(), instance),
                                        it.start(),
                                        it.lastingFaults(),
                                        it.runs(),
                                        it.runSteps(),
                                        ItfWriter.stallJson(modelName, model, instance, it)));
        return Optional.of(
                new StallsJson(
                        stalls.confirmed()
                                .map(it -> new Marks(it.start(), it.lastingFaults()))
                                .orElse(null),
                        suspicions,
                        new Work(
                                stalls.runs(),
                                stalls.searchedClaims(),
                                new TreeMap<>(stalls.skippedClaims()))));
    }
}
