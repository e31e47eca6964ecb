package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.SourceWarnings;

import java.util.Optional;
import java.util.stream.Collectors;

/// The input to a search: a model instance, its search plan and the equivalent command line.
///
/// @param modelNameOrPath the model's command-line name
/// @param loadedModel the model as compiled for this search, unaffected by later edits
/// @param commandLine the equivalent command line, or empty if there is none
/// @param prefixTrace the trace to continue, or empty to start from the initial states
public record ConfiguredModel(
        String modelNameOrPath,
        Loaded loadedModel,
        Instance instance,
        Plan searchPlan,
        String commandLine,
        Optional<Trace> prefixTrace) {

    /// A run from the initial states.
    public ConfiguredModel(
            String modelNameOrPath,
            Loaded loadedModel,
            Instance instance,
            Plan searchPlan,
            String commandLine) {
        this(modelNameOrPath, loadedModel, instance, searchPlan, commandLine, Optional.empty());
    }

    public ConfiguredModel withPlan(Plan newPlan) {
        return new ConfiguredModel(
                modelNameOrPath, loadedModel, instance, newPlan, commandLine, prefixTrace);
    }

    /// Returns this model at the bounds of another instance, which has no command line.
    public ConfiguredModel atBoundsOf(Instance otherInstance) {
        // The trace of a missed deadline may need clocks that run past the last tick.
        var otherClocks = otherInstance.setup().faults().clocks();
        return otherInstance.bounds().equals(instance.bounds())
                        && otherClocks.equals(instance.setup().faults().clocks())
                ? this
                : new ConfiguredModel(modelNameOrPath, loadedModel, otherInstance, searchPlan, "");
    }

    /// Returns the bounds, such as `hosts=2 (default 3) rounds=4`.
    public String describeBounds() {
        var defaultValues =
                instance.model().bounds().bounds().stream()
                        .collect(
                                Collectors.toMap(
                                        BoundsType.Bound::name,
                                        bound -> bound.parse(bound.initial())));
        return ModelDescriptions.boundValues(instance).entrySet().stream()
                .map(bound -> {
                    var defaultValue = defaultValues.getOrDefault(bound.getKey(), bound.getValue());
                    return bound.getKey()
                            + "="
                            + ModelDescriptions.formatBoundValue(bound.getValue())
                            + (defaultValue.equals(bound.getValue())
                                    ? ""
                                    : " (default "
                                            + ModelDescriptions.formatBoundValue(defaultValue)
                                            + ")");
                })
                .collect(Collectors.joining(" "));
    }

    /// Returns the subject of a search from the end of an execution. Liveness claims and
    /// symmetry reduction are omitted, because both require starting from the initial states.
    ///
    /// @param basePlan the plan for a search from the initial states
    public ConfiguredModel continuingFrom(Trace trace, Plan basePlan) {
        var fullModel = instance.model();
        var safetyClaimNames =
                fullModel.claims().stream()
                        .map(ClaimType::name)
                        .filter(claimName -> !ClaimKind.of(fullModel, claimName).isLiveness())
                        .toList();
        var safetyOnlyInstance = instance.claiming(safetyClaimNames);
        var searchPlan =
                basePlan.withSymmetry(Plan.Symmetry.OFF)
                        .withStorage(basePlan.storage().withIdentity(Storage.Identity.FINGERPRINT));
        return new ConfiguredModel(
                modelNameOrPath,
                loadedModel,
                safetyOnlyInstance,
                searchPlan,
                "",
                Optional.of(trace));
    }

    /// Returns true if the other subject has the same model, bounds and network.
    public boolean hasSameInstance(ConfiguredModel otherModel) {
        return loadedModel.equals(otherModel.loadedModel)
                && instance.bounds().equals(otherModel.instance.bounds())
                && instance.setup().network().equals(otherModel.instance.setup().network());
    }

    /// Returns a model's command-line name without its folder. The model of every lab is in a
    /// folder `handout`, so it is named after the lab's folder.
    public static String shortName(String modelNameOrPath) {
        var path = modelNameOrPath.replaceFirst("(?<=[^.])[/\\\\]handout$", "");
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    /// Returns the request that checks this subject.
    public ModelCheck checkRequest() {
        return new ModelCheck(instance, searchPlan, prefixTrace, Optional.empty());
    }

    /// Returns the report for a result of [#checkRequest].
    public CheckDocument toCheckDocument(LivenessReport checkReport) {
        return new CheckDocument(checkReport, loadedModel, prefixTrace.isPresent());
    }

    /// Returns the summary of a result. Without a counterexample, it includes the warnings about
    /// the source, which may explain why none was found.
    public ReportDocument summaryOf(LivenessReport result) {
        var summary = ControlWording.during(() -> toCheckDocument(result).summaryReport());
        return result.report().verdict().counterexample().isPresent()
                ? summary
                : SourceWarnings.of(loadedModel).addTo(summary);
    }

    public String name() {
        return loadedModel.name();
    }
}
