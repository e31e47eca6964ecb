package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.internal.check.CheckDocument;
import dev.ironwright.invariants.internal.check.ModelCheck;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.Optional;

/// The input to a search: a model instance, its search plan and the equivalent command line.
///
/// @param modelNameOrPath the model's command-line name
/// @param model the model as compiled for this search, unaffected by later edits
/// @param command the equivalent command line, or empty if there is none
/// @param prefix the trace to continue, or empty to start from the initial states
public record Subject(
        String modelNameOrPath,
        Loaded model,
        Instance instance,
        Plan plan,
        String command,
        Optional<Trace> prefix) {

    /// A run from the initial states.
    public Subject(
            String modelNameOrPath, Loaded model, Instance instance, Plan plan, String command) {
        this(modelNameOrPath, model, instance, plan, command, Optional.empty());
    }

    public Subject withPlan(Plan other) {
        return new Subject(modelNameOrPath, model, instance, other, command, prefix);
    }

    /// Returns the subject of a search from the end of an execution. Liveness claims and
    /// symmetry reduction are omitted, because both require starting from the initial states.
    ///
    /// @param basePlan the plan for a search from the initial states
    public Subject continuingFrom(Trace execution, Plan basePlan) {
        var fullModel = instance.model();
        var safetyClaims =
                fullModel.claims().stream()
                        .map(ClaimType::name)
                        .filter(name -> !ClaimKind.of(fullModel, name).ofBehaviours())
                        .toList();
        var safetyOnlyInstance = instance.claiming(safetyClaims);
        var plan =
                basePlan.withSymmetry(Plan.Symmetry.OFF)
                        .withStorage(basePlan.storage().withIdentity(Storage.Identity.FINGERPRINT));
        return new Subject(
                modelNameOrPath, model, safetyOnlyInstance, plan, "", Optional.of(execution));
    }

    /// Returns true if the other subject has the same model, bounds and network.
    public boolean hasSameInstance(Subject other) {
        return model.equals(other.model)
                && instance.bounds().equals(other.instance.bounds())
                && instance.setup().network().equals(other.instance.setup().network());
    }

    /// Returns a model's command-line name without its folder.
    public static String shortName(String modelNameOrPath) {
        return modelNameOrPath.substring(
                Math.max(modelNameOrPath.lastIndexOf('/'), modelNameOrPath.lastIndexOf('\\')) + 1);
    }

    /// Returns the request that checks this subject.
    public ModelCheck request() {
        return new ModelCheck(instance, plan, prefix, Optional.empty());
    }

    /// Returns the report for a result of [#request].
    public CheckDocument document(LivenessReport result) {
        return new CheckDocument(result, model.sources(), prefix.isPresent());
    }

    public String name() {
        return model.name();
    }
}
