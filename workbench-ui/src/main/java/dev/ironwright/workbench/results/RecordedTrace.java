package dev.ironwright.workbench.results;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.explore.tree.StepMatcher;
import dev.ironwright.workbench.explore.tree.ValueDistance;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.ViolatedClaim;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// A trace without references to the model's classes, which can be stored and replayed.
///
/// @param claimName the violated claim, or an empty string
/// @param stall null for other traces, and in the files of earlier releases
record RecordedTrace(
        TraceTree tree,
        OptionalInt loopStart,
        Caption caption,
        String claimName,
        Origin origin,
        @Nullable StallMarks stall) {
    private static final int MAX_STORED_STEPS = 2_000;

    record Caption(TraceOutcome outcome, String title, String detail, Optional<String> claimName) {}

    /// The configuration that produced a trace, and the names that the model declared.
    ///
    /// @param network present only if the user overrode the model's own network
    record Origin(
            Map<String, String> bounds,
            Optional<Network> network,
            List<String> actionNames,
            List<String> claimNames) {}

    /// Runs model code.
    static RecordedTrace of(DisplayedTrace trace) {
        var model = trace.configuredModel().loadedModel().model();
        var instance = trace.configuredModel().instance();
        var bounds = new LinkedHashMap<String, String>();
        ModelDescriptions.boundValues(instance)
                .forEach((name, value) ->
                        bounds.put(name, ModelDescriptions.formatBoundValue(value)));
        var declaredNetwork = instance.model().within(instance.bounds()).setup().network();
        return new RecordedTrace(
                TraceTree.of(trace.withinBounds(), instance),
                trace.loopStartIndex(),
                new Caption(
                        trace.outcome(), trace.title(), trace.violationDetail(), trace.claimName()),
                trace.violatedClaim().map(ViolatedClaim::claimName).orElse(""),
                new Origin(
                        bounds,
                        Optional.of(instance.setup().network()).filter(it -> it != declaredNetwork),
                        StepMatcher.actionNames(instance),
                        model.claims().stream().map(ClaimType::name).toList()),
                trace.stall().orElse(null));
    }

    /// Instantiates a version of the model with those of the recorded bounds that it still has.
    ConfiguredModel configure(String modelNameOrPath, Loaded version) {
        var names = version.model().bounds().bounds().stream().map(BoundsType.Bound::name).toList();
        var renames = ValueDistance.renames(origin.bounds().keySet(), names);
        var settings = new LinkedHashMap<String, String>();
        origin.bounds()
                .forEach((name, value) -> settings.put(renames.getOrDefault(name, name), value));
        settings.keySet().retainAll(names);
        var instance = version.model().within(settings, origin.network());
        return new ConfiguredModel(modelNameOrPath, version, instance, Plan.DEFAULT, "");
    }

    boolean isStorable() {
        return tree.steps().size() <= MAX_STORED_STEPS;
    }

    /// Returns true if both traces take the same steps to the same failure.
    boolean isDuplicateOf(RecordedTrace other) {
        return caption.title().equals(other.caption.title())
                && origin.bounds().equals(other.origin.bounds())
                && tree.initialState().equals(other.tree.initialState())
                && events().equals(other.events());
    }

    private List<TraceEvent> events() {
        return tree.steps().stream().map(TraceTree.TraceStep::event).toList();
    }
}
