package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.operations.estimate.StateSpaceEstimation;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.advice.ReductionAdvice;
import dev.ironwright.reports.advice.SearchOverride;
import dev.ironwright.reports.advice.StateCount;
import dev.ironwright.reports.advice.StateSpaceSizeReport;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/// The output of `estimate --format json`.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param complete This is true if the search explored all states within the bounds.
/// @param distinctStates The search found this number of distinct states.
/// @param depth The search reached this depth.
/// @param forecast If the search is incomplete, this estimates the total number of states.
/// @param factors The keys are the numeric bounds above 1, and the values show how each one
///     affects the number of states.
/// @param contributions The keys are fields and packet types, and each value is the factor by
///     which that part multiplies the number of states. The largest comes first.
/// @param hosts The keys are the hosts, and the values count their states.
/// @param messages The keys are the message types, and the values count their distinct
///     packets.
/// @param channels The keys are channels, such as `host0→host1`, and the values count their
///     distinct contents.
/// @param unmentioned No claim reads these fields, packet types and bounds. The value is null
///     if the bytecode is unavailable.
/// @param advice These suggestions would reduce the number of states.
/// @param obstacles These are the reasons why reductions are unavailable.
/// @param applied With `--apply`, this is the suggestion that was tried, and its effect.
/// @param symbolicTrial This is null unless a trial recommends symbolic search.
public record EstimateJson(
        String model,
        JsonObject bounds,
        boolean complete,
        long distinctStates,
        int depth,
        @Nullable ForecastJson forecast,
        Map<String, GrowthFactor> factors,
        Map<String, Double> contributions,
        Map<String, HostCounts> hosts,
        Map<String, Long> messages,
        Map<String, Long> channels,
        @Nullable List<String> unmentioned,
        List<Suggestion> advice,
        List<String> obstacles,
        @Nullable AppliedSuggestion applied,
        @Nullable SymbolicTrialJson symbolicTrial) {

    /// The growth of the state space with one bound.
    ///
    /// @param to This is the largest value of the bound that was explored completely.
    /// @param factor The number of states grew by this factor when the bound rose by one to
    ///     that value. It is null if it is unknown.
    /// @param states If the search was incomplete, this is the extrapolated number of states.
    record GrowthFactor(long to, @Nullable Double factor, @Nullable Double states) {}

    /// The numbers of values of one host.
    ///
    /// @param states The host has this number of distinct states.
    /// @param fields The keys are the host's fields, and the values count their distinct
    ///     values.
    record HostCounts(long states, Map<String, Long> fields) {}

    /// A way to reduce the number of states.
    ///
    /// @param kind The kind is `limit-field`, `declare-symmetry`, `reduce`, `remove-field`,
    ///     `remove-message` or `lower-bound`.
    /// @param text This text states the suggestion.
    /// @param factor The number of states would shrink by this factor. It is null if the state
    ///     space is otherwise unbounded.
    /// @param measured This is true if the factor is exact rather than estimated.
    /// @param codeToAdd This is the code to add to the model, if the suggestion needs any.
    /// @param settings These values of bounds apply the suggestion to `check`.
    /// @param options These options apply the suggestion to `check`.
    /// @param applies This is true if `--apply` supports the suggestion.
    record Suggestion(
            String kind,
            String text,
            @Nullable Double factor,
            boolean measured,
            @SerializedName("write") @Nullable String codeToAdd,
            Map<String, String> settings,
            Map<String, String> options,
            boolean applies)
            implements Json.InlinedSection {}

    /// A suggestion that was tried.
    ///
    /// @param before This is the size of the search without the suggestion.
    /// @param after This is the size of the search with the suggestion.
    /// @param command This `check` command has the same effect as the suggestion.
    record AppliedSuggestion(
            Suggestion suggestion,
            SearchSize before,
            SearchSize after,
            @SerializedName("keep") String command) {}

    /// The size of one search.
    ///
    /// @param distinctStates The search found this number of distinct states.
    /// @param complete This is true if the search explored all states within the bounds.
    /// @param states This is the exact or estimated total. It is null if the state space is
    ///     unbounded.
    /// @param seconds The search took this number of seconds.
    record SearchSize(
            long distinctStates, boolean complete, @Nullable Double states, double seconds) {}

    /// Converts the result of an estimation.
    ///
    /// @param checkCommand the `check` command that is equivalent to the applied suggestion, if any
    public static EstimateJson of(
            String modelName,
            Instance instance,
            StateSpaceEstimation.EstimateResult result,
            Optional<String> checkCommand) {
        var sizeReport = result.sizeReport();
        var estimate = sizeReport.baselineEstimate();
        return new EstimateJson(
                modelName,
                ModelJsonEncoder.encodeBounds(instance),
                estimate.complete(),
                estimate.census().distinct(),
                estimate.census().depth(),
                estimate.forecast().map(ForecastJson::of).orElse(null),
                Json.toOrderedMap(
                        sizeReport.boundGrowths(), Growth::bound, EstimateJson::growthFactor),
                Json.toOrderedMap(
                        estimate.contributions(),
                        Estimate.Contribution::part,
                        Estimate.Contribution::factor),
                Json.toOrderedMap(
                        estimate.shares().hosts(),
                        host -> host.id().toString(),
                        host -> new HostCounts(host.states(), host.fields())),
                estimate.shares().messages(),
                estimate.shares().channels(),
                estimate.unmentioned().orElse(null),
                Json.mapToList(sizeReport.advice(), EstimateJson::suggestion),
                sizeReport.rejectionReasons(),
                result.appliedAdvice()
                        .map(it -> appliedSuggestion(sizeReport, it, checkCommand.orElseThrow()))
                        .orElse(null),
                result.symbolicTrial().map(SymbolicTrialJson::of).orElse(null));
    }

    private static AppliedSuggestion appliedSuggestion(
            StateSpaceSizeReport sizeReport,
            StateSpaceSizeReport.AppliedAdvice appliedAdvice,
            String checkCommand) {
        return new AppliedSuggestion(
                suggestion(appliedAdvice.advice()),
                searchSize(sizeReport.baselineCount()),
                searchSize(appliedAdvice.countAfter()),
                checkCommand);
    }

    private static Suggestion suggestion(ReductionAdvice advice) {
        return new Suggestion(
                advice.kind().label(),
                advice.description(),
                finiteOrNull(advice.expectedGain().factor()),
                advice.expectedGain().isMeasured(),
                advice.codeToAdd().orElse(null),
                advice.searchOverride().map(SearchOverride::boundSettings).orElse(Map.of()),
                advice.searchOverride().map(SearchOverride::commandLineOptions).orElse(Map.of()),
                advice.searchOverride().isPresent());
    }

    private static SearchSize searchSize(StateCount stateCount) {
        return new SearchSize(
                stateCount.census().distinct(),
                stateCount.isComplete(),
                finiteOrNull(stateCount.estimatedTotal()),
                Json.toSeconds(stateCount.census().elapsed()));
    }

    private static GrowthFactor growthFactor(Growth growth) {
        return new GrowthFactor(
                growth.to(), valueOrNull(growth.factor()), valueOrNull(growth.states()));
    }

    private static @Nullable Double finiteOrNull(double number) {
        return Double.isInfinite(number) ? null : number;
    }

    private static @Nullable Double valueOrNull(OptionalDouble number) {
        return number.isPresent() ? number.getAsDouble() : null;
    }
}
