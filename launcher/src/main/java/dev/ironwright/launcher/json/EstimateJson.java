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

    record GrowthFactor(long to, @Nullable Double factor, @Nullable Double states) {}

    record HostCounts(long states, Map<String, Long> fields) {}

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

    record AppliedSuggestion(
            Suggestion suggestion,
            SearchSize before,
            SearchSize after,
            @SerializedName("keep") String command) {}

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
