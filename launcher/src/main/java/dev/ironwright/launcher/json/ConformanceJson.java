package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.SkipReason;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The output of `conform --format json`.
///
/// @param model This is the name of the model.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param verdict The verdict is `agrees`, `differs`, `violated` or `inconclusive`.
/// @param hosts This is the number of hosts in the replay.
/// @param steps The model accepted this number of logged steps.
/// @param statesChecked The claims were checked in this number of states.
/// @param slowClaims These claims were given up, because they exceeded `--claim-limit`.
/// @param notCompared At least one line of the logs left each of these parts undetermined.
/// @param skippedClaims The keys are the claims that were not checked completely, and the
///     values are the reasons.
/// @param sampledClaims This list is always empty, because every step is checked.
/// @param unloggedHosts These hosts have no log. The clients of a service are not listed.
/// @param guessed This is true if the search chose among several steps that fit a line.
/// @param skewMillis The execution contradicts the times in partial logs by at most this
///     number of milliseconds.
/// @param candidates These are the candidates for a rejected step, each with the reason why it
///     fails.
/// @param reason If the verdict is `inconclusive`, this is the reason.
/// @param location The mismatch or violation is at this file and line.
/// @param mismatch This text describes how the log differs from the model.
/// @param property This is the violated claim. It is also set if the violation is unconfirmed.
/// @param trace These steps lead to the mismatch or violation. They are in the Informal Trace
///     Format.
/// @param doubts These are the known reasons why a successful result may be false.
public record ConformanceJson(
        String model,
        JsonObject bounds,
        String verdict,
        int hosts,
        long steps,
        @SerializedName("asked") long statesChecked,
        List<String> slowClaims,
        List<String> notCompared,
        Map<String, String> skippedClaims,
        List<String> sampledClaims,
        List<String> unloggedHosts,
        boolean guessed,
        long skewMillis,
        List<String> candidates,
        @Nullable String reason,
        @SerializedName("place") @Nullable String location,
        @SerializedName("what") @Nullable String mismatch,
        @Nullable String property,
        @Nullable JsonObject trace,
        List<DoubtJson> doubts) {

    /// Converts the result of validating step logs.
    ///
    /// @param trace the steps that lead to the mismatch or violation, in the Informal Trace Format
    public static ConformanceJson of(
            String modelName,
            Instance instance,
            String verdict,
            ConformanceResult result,
            Optional<JsonObject> trace,
            List<DoubtJson> doubts) {
        var replayStatistics = result.coverage();
        return new ConformanceJson(
                modelName,
                ModelJsonEncoder.encodeBounds(instance),
                verdict,
                replayStatistics.hostCount(),
                replayStatistics.acceptedStepCount(),
                replayStatistics.checkedStateCount(),
                replayStatistics
                        .skippedClaimsByReason()
                        .getOrDefault(SkipReason.TOO_SLOW, List.of()),
                replayStatistics.notCompared(),
                Json.mapValues(replayStatistics.skippedClaims(), SkipReason::text),
                List.of(),
                replayStatistics.unloggedHosts().stream().map(HostId::toString).toList(),
                replayStatistics.hasGuesses(),
                replayStatistics.skewMillis(),
                result.mismatch().map(ConformanceResult.StepMismatch::candidates).orElse(List.of()),
                result instanceof ConformanceResult.Inconclusive inconclusive
                        ? inconclusive.reason()
                        : null,
                result.finding().map(ConformanceResult.Finding::logLocation).orElse(null),
                result.mismatch().map(ConformanceResult.StepMismatch::problem).orElse(null),
                result.finding().orElse(null)
                                instanceof ConformanceResult.ClaimViolated violationResult
                        ? violationResult.violation().property()
                        : null,
                trace.orElse(null),
                doubts);
    }
}
