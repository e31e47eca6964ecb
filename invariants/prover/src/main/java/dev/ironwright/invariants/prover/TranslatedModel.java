package dev.ironwright.invariants.prover;

import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.prover.source.Evaluator;
import dev.ironwright.invariants.prover.source.SourceIndex;
import dev.ironwright.invariants.prover.system.EnvironmentSteps;
import dev.ironwright.invariants.prover.system.SymbolicBounds;
import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.invariants.prover.system.SymbolicModel;
import dev.ironwright.invariants.prover.validation.ModelSizes;
import dev.ironwright.invariants.prover.value.Rejections;
import dev.ironwright.invariants.prover.value.UnsupportedConstructException;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A model and the claims of a request, translated to logic.
///
/// @param claims the required claims and the supported lemmas, in declaration order
/// @param omittedClaims the reason why each other claim is not attempted, by name
record TranslatedModel(
        ModelSizes sizes,
        ProofPlans plans,
        ClaimSelection selection,
        SymbolicModel model,
        List<SymbolicClaim> claims,
        Map<String, String> omittedClaims) {

    /// Translates a model.
    ///
    /// @throws UnsupportedConstructException if anything but a lemma is outside the supported subset
    static TranslatedModel of(Loaded loadedModel, ProofRequest request, SourceIndex sources) {
        var fullModel = ClaimSelection.withProofOnlyClaims(loadedModel.model(), sources);
        var declaredPlans =
                ProofPlans.of(fullModel, ClaimSelection.proofOnlyClassesOf(fullModel, sources));
        var plans =
                request.strategy().lemmaNames().isPresent()
                        ? declaredPlans.withoutLemmas()
                        : declaredPlans;
        var selection = ClaimSelection.of(fullModel, request, plans);
        var sizes = sizesOf(loadedModel, request, fullModel).enabling(selection.livenessClaims());
        var evaluator = new Evaluator(sources, !selection.livenessClaims().isEmpty());
        var scope = request.scope();
        var bounds =
                new SymbolicBounds(
                        evaluator,
                        sizes.model().bounds(),
                        scope.keptMaximums(),
                        scope.fixedBounds());
        var model =
                SymbolicModel.of(
                        evaluator, sizes.model(), bounds, scope.network(), plans.allowsAnyClock());
        var types = new ArrayList<>(Values.concat(selection.requiredClaims(), selection.lemmas()));
        types.sort(Comparator.comparingInt(type -> sources.declarationIndexOf(type.record())));
        var claims = new ArrayList<SymbolicClaim>();
        var omitted = new HashMap<>(selection.omittedClaims());
        for (var type : types) {
            if (selection.requiredClaims().contains(type)) {
                requireWellFormed(type, sizes);
                Rejections.recover(
                        () -> claims.add(SymbolicClaim.of(model.system(), type)), () -> false);
            } else if (!Rejections.areCollected()) {
                try {
                    requireWellFormed(type, sizes);
                    claims.add(SymbolicClaim.of(model.system(), type));
                } catch (MistakeException e) {
                    omitted.put(type.name(), "invalid: " + e.mistake().what());
                } catch (UnsupportedConstructException e) {
                    omitted.put(
                            type.name(),
                            "not supported: "
                                    + e.construct()
                                    + " ("
                                    + e.file()
                                    + ":"
                                    + e.line()
                                    + ")");
                }
            }
        }
        return new TranslatedModel(sizes, plans, selection, model, claims, omitted);
    }

    /// Rejects a claim that the checker rejects, with the checker's explanation.
    private static void requireWellFormed(ClaimType claim, ModelSizes sizes) {
        var instance = sizes.base().instance();
        var _ =
                new StateClaims(
                        instance.claiming(ShortSearch.enabledNames(instance, List.of(claim))));
    }

    static ModelSizes sizesOf(Loaded loadedModel, ProofRequest request, Model model) {
        var scope = request.scope();
        var baseSettings =
                new HashMap<>(loadedModel.variant().map(Variant::settings).orElse(Map.of()));
        baseSettings.putAll(scope.fixedBounds());
        return new ModelSizes(
                model,
                scope.keptMaximums(),
                baseSettings,
                scope.fixedBounds().keySet(),
                scope.network());
    }

    List<String> describeAssumptions(ProofRequest request) {
        var sentences = new ArrayList<String>();
        request.scope()
                .keptMaximums()
                .forEach(name ->
                        sentences.add(
                                "The bound " + name + " does not exceed its @Range maximum."));
        if (!model.boundsChecks().isEmpty()) {
            sentences.add("The bounds pass the checks in their constructor and in the setup.");
        }
        if (!model.system().layout().roles().isEmpty()) {
            sentences.add("The network is " + model.system().layout().network().label() + ".");
        }
        sentences.addAll(EnvironmentSteps.describeFaults(model.system()));
        for (var claim : Values.concat(selection.allRequiredClaims(), selection.lemmas())) {
            var condition = claim.record().getAnnotation(When.class);
            if (condition != null) {
                sentences.add(
                        claim.name()
                                + " applies only to bounds for which "
                                + condition.value()
                                + " is true.");
            }
        }
        if (sizes.model().actions().stream().anyMatch(ActionType::readsClock)) {
            sentences.add(
                    plans.allowsAnyClock()
                            ? ProofReport.ANY_CLOCK
                            : "A @Now component takes only the values of its domain in the model.");
        }
        var opaqueNames = model.system().opaqueNames();
        if (!opaqueNames.isEmpty()) {
            sentences.add(
                    "This code is opaque, so nothing is proved about its results: "
                            + String.join(", ", opaqueNames)
                            + ".");
            sentences.add(
                    "Opaque code terminates, does not throw, and gives equal results for equal"
                            + " arguments. Its results contain no null, no collection with a custom"
                            + " order, and no destination that does not exist.");
        }
        var externalNames = model.system().evaluator().opaqueCode().externalNames();
        if (!externalNames.isEmpty()) {
            sentences.add(
                    "This library code, whose source is not checked, has no side effects: "
                            + String.join(", ", externalNames)
                            + ".");
        }
        sentences.add("The setup is valid, and states and messages hold no mutable collections.");
        sentences.add("No integer overflows.");
        return sentences;
    }
}
