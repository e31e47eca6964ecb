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
/// @param stall If the search for stalls found the counterexample, this marks the stall in it.
///     The key is absent if the model has no liveness claim.
/// @param suspectedStalls There is at most one suspected stall for each claim. The key is
///     absent if the model has no liveness claim.
/// @param stallSearch This describes the work of the search for stalls. The key is absent if
///     the model has no liveness claim.
record StallsJson(@Nullable Marks stall, List<Suspicion> suspectedStalls, Work stallSearch)
        implements Json.InlinedSection {
    /// The position of a stall in a trace.
    ///
    /// @param start No fair run recovered from the state with this zero-based index.
    /// @param lastingFaults The states with these zero-based indices follow a fault that is
    ///     never undone.
    record Marks(int start, List<Integer> lastingFaults) {}

    /// A state from which several long fair runs missed a claim.
    ///
    /// @param property This is the name of the claim.
    /// @param tuple These are the components of the claim, by name.
    /// @param start No fair run recovered from the state with this zero-based index.
    /// @param lastingFaults The states with these zero-based indices follow a fault that is
    ///     never undone.
    /// @param runs This number of fair runs missed the claim.
    /// @param runSteps Each run had about this number of steps.
    /// @param trace This trace, in the Informal Trace Format, ends in the stalled state.
    record Suspicion(
            String property,
            Map<String, JsonElement> tuple,
            int start,
            List<Integer> lastingFaults,
            int runs,
            int runSteps,
            JsonObject trace) {}

    /// The work of the search for stalls.
    ///
    /// @param runs This is the number of fair runs.
    /// @param searchedClaims A fair run tested each of these claims.
    /// @param skippedClaims The keys are the other liveness claims, and the values are the
    ///     reasons.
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
