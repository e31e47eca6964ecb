package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.invariants.advice.Advice;
import dev.ironwright.invariants.advice.SearchOverride;
import dev.ironwright.invariants.advice.SizeReport;
import dev.ironwright.invariants.advice.StateCount;
import dev.ironwright.invariants.internal.estimate.Estimation;
import dev.ironwright.protocols.model.Instance;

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
            implements Json.Section {}

    record AppliedSuggestion(
            Suggestion suggestion,
            SearchSize before,
            SearchSize after,
            @SerializedName("keep") String command) {}

    record SearchSize(
            long distinctStates, boolean complete, @Nullable Double states, double seconds) {}

    /// Converts the result of an estimation.
    ///
    /// @param command the `check` command that is equivalent to the applied suggestion, if any
    public static EstimateJson of(
            String model, Instance instance, Estimation.Result result, Optional<String> command) {
        var size = result.size();
        var estimate = size.whole();
        return new EstimateJson(
                model,
                ModelValues.bounds(instance),
                estimate.complete(),
                estimate.census().distinct(),
                estimate.census().depth(),
                estimate.forecast().map(ForecastJson::of).orElse(null),
                Json.map(size.growths(), Growth::bound, EstimateJson::growthFactor),
                Json.map(
                        estimate.contributions(),
                        Estimate.Contribution::part,
                        Estimate.Contribution::factor),
                Json.map(
                        estimate.shares().hosts(),
                        host -> host.id().toString(),
                        host -> new HostCounts(host.states(), host.fields())),
                estimate.shares().messages(),
                estimate.shares().channels(),
                estimate.unmentioned().orElse(null),
                Json.list(size.advice(), EstimateJson::suggestion),
                size.obstacles(),
                result.applied()
                        .map(it -> appliedSuggestion(size, it, command.orElseThrow()))
                        .orElse(null),
                result.symbolic().map(SymbolicTrialJson::of).orElse(null));
    }

    private static AppliedSuggestion appliedSuggestion(
            SizeReport size, SizeReport.Applied applied, String command) {
        return new AppliedSuggestion(
                suggestion(applied.advice()),
                searchSize(size.explored()),
                searchSize(applied.after()),
                command);
    }

    private static Suggestion suggestion(Advice advice) {
        return new Suggestion(
                advice.kind().label(),
                advice.what(),
                finiteOrNull(advice.gain().factor()),
                advice.gain().measured(),
                advice.write().orElse(null),
                advice.change().map(SearchOverride::settings).orElse(Map.of()),
                advice.change().map(SearchOverride::options).orElse(Map.of()),
                advice.change().isPresent());
    }

    private static SearchSize searchSize(StateCount count) {
        return new SearchSize(
                count.census().distinct(),
                count.complete(),
                finiteOrNull(count.states()),
                Json.seconds(count.census().elapsed()));
    }

    private static GrowthFactor growthFactor(Growth growth) {
        return new GrowthFactor(growth.to(), orNull(growth.factor()), orNull(growth.states()));
    }

    private static @Nullable Double finiteOrNull(double number) {
        return Double.isInfinite(number) ? null : number;
    }

    private static @Nullable Double orNull(OptionalDouble number) {
        return number.isPresent() ? number.getAsDouble() : null;
    }
}
