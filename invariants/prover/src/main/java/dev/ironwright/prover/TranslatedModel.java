package dev.ironwright.prover;

import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Settles;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.contract.ContractAxioms;
import dev.ironwright.prover.contract.ContractFormula;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.contract.ContractScope;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.system.AssumedSkew;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.system.SymbolicBounds;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicModel;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.Samples;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A model and the claims of a request, translated to logic.
///
/// @param request the request, with the bounds that the model's annotations fix
/// @param claims the required claims and the supported lemmas, in declaration order
/// @param contracts the contracts that those claims may use
/// @param omittedClaims the reason why each other claim is not attempted, by name
record TranslatedModel(
        ProofRequest request,
        ModelSizes sizes,
        ProofPlans plans,
        ClaimSelection selection,
        SymbolicModel model,
        List<SymbolicClaim> claims,
        List<ContractAxioms> contracts,
        Map<String, String> omittedClaims) {

    private static final int MAX_ACTIONS_OF_SMALL_MODEL = 10;

    /// Translates a model.
    ///
    /// @throws UnsupportedConstructException if anything but a lemma is outside the supported subset
    static TranslatedModel of(Loaded loadedModel, ProofRequest request, SourceIndex sources) {
        var fullModel = ClaimSelection.withProofOnlyClaims(loadedModel.model(), sources);
        var plans =
                ProofPlans.of(
                        fullModel,
                        ClaimSelection.proofOnlyClassesOf(fullModel, sources),
                        request.strategy().lemmaNames());
        var selection = ClaimSelection.of(fullModel, request, plans);
        var fixedBounds = plans.settingsFor(selection.allRequiredClaims());
        fixedBounds.putAll(request.scope().fixedBounds());
        var fixed = request.withFixedBounds(fixedBounds);
        var declaredSizes = sizesOf(loadedModel, fixed, fullModel);
        var sizes =
                NowBinding.modelFor(selection, fullModel, declaredSizes.base().instance().setup())
                        .map(it -> sizesOf(loadedModel, fixed, it))
                        .orElse(declaredSizes)
                        .enabling(selection.livenessClaims());
        var ghosts =
                Values.<Ghost<?>, Class<?>>map(
                        sizes.base().instance().setup().ghosts(), Ghost::getClass);
        var readers =
                Stream.concat(
                                selection.requiredClaims().stream(),
                                plans.withLemmas(selection.livenessClaims()).stream()
                                        .filter(it -> it.is(Temporal.class))
                                        .flatMap(it ->
                                                Values.append(fullModel.assumptionsOf(it), it)
                                                        .stream()))
                        .toList();
        var needed =
                Values.filter(ghosts, ghost -> readers.stream().anyMatch(it -> reads(it, ghost)));
        var optional =
                Values.filter(ghosts, it -> !needed.contains(it) && !OpaqueTypes.isOpaque(it));
        if (optional.isEmpty()) {
            return of(fixed, sizes, plans, selection, sources, new KeptGhosts(needed, true));
        }
        if (!Rejections.areCollected()
                && optional.stream().noneMatch(TranslatedModel::hasHistory)) {
            try {
                return of(fixed, sizes, plans, selection, sources, new KeptGhosts(needed, true));
            } catch (UnsupportedConstructException _) {
                // Lemmas about the other ghosts could have helped, but no step depends on them.
            }
        }
        return of(fixed, sizes, plans, selection, sources, new KeptGhosts(needed, false));
    }

    /// Such a ghost is translated only if a claim needs it, because its opaque calls slow a proof.
    private static boolean hasHistory(Class<?> ghost) {
        return ghost.isRecord()
                && Records.components(ghost).stream().anyMatch(it -> it.getType() == History.class);
    }

    private static boolean reads(ClaimType claim, Class<?> ghost) {
        return Stream.concat(claim.components().stream(), claim.witness().stream())
                .anyMatch(component ->
                        switch (component) {
                            case Component.GhostVariables(var type) -> type.isAssignableFrom(ghost);
                            case Component.Changes(var state) -> state.isAssignableFrom(ghost);
                            case Component.Abstraction(var _, var refinement) ->
                                    reads(refinement, ghost);
                            default -> false;
                        });
    }

    /// The ghosts to translate.
    ///
    /// @param needed those that a requested claim reads
    private record KeptGhosts(List<Class<?>> needed, boolean keepsOthers) {}

    private static TranslatedModel of(
            ProofRequest request,
            ModelSizes sizes,
            ProofPlans plans,
            ClaimSelection selection,
            SourceIndex sources,
            KeptGhosts ghosts) {
        var evaluator = new Evaluator(sources, !selection.livenessClaims().isEmpty());
        evaluator.needGhosts(ghosts.needed());
        if (!ghosts.keepsOthers()) {
            evaluator.opaqueCode().hideGhostsExcept(ghosts.needed());
        }
        var scope = request.scope();
        var bounds =
                new SymbolicBounds(
                        evaluator,
                        sizes.model().bounds(),
                        scope.keptMaximums(),
                        scope.fixedBounds());
        boolean allowsAnyClock = plans.allowsAnyClock() && !NowClocks.isBound(sizes.model());
        var model =
                SymbolicModel.of(evaluator, sizes.model(), bounds, scope.network(), allowsAnyClock);
        var types = new ArrayList<>(Values.concat(selection.requiredClaims(), selection.lemmas()));
        types.sort(Comparator.comparingInt(type -> sources.declarationIndexOf(type.record())));
        var claims = new ArrayList<SymbolicClaim>();
        var omitted = new HashMap<>(selection.omittedClaims());
        for (var type : types) {
            boolean triesSteps = Rejections.areCollected() || plans.of(type).isEmpty();
            if (selection.requiredClaims().contains(type)) {
                requireWellFormed(type, sizes);
                Rejections.recover(
                        () -> claims.add(SymbolicClaim.of(model.system(), type, triesSteps)),
                        () -> false);
            } else if (!Rejections.areCollected()) {
                try {
                    requireWellFormed(type, sizes);
                    claims.add(
                            SymbolicClaim.of(
                                    model.system(), type, !request.strategy().assumesLemmas()));
                } catch (MistakeException e) {
                    omitted.put(type.name(), "invalid: " + e.mistake().what());
                } catch (UnsupportedConstructException e) {
                    omitted.put(
                            type.name(),
                            "not supported: %s (%s:%s)"
                                    .formatted(e.construct(), e.file(), e.line()));
                }
            }
        }
        var contracts =
                contractsOf(
                        model.system(), plans, Values.concat(types, selection.livenessClaims()));
        return new TranslatedModel(
                request, sizes, plans, selection, model, claims, contracts, omitted);
    }

    private static List<ContractAxioms> contractsOf(
            TransitionSystem system, ProofPlans plans, List<ClaimType> claims) {
        var sources = system.evaluator().sources();
        var contracts = new ArrayList<ContractAxioms>();
        var declared =
                Values.filter(
                        ClaimSelection.proofOnlyClassesOf(system.model(), sources),
                        it -> Contract.class.isAssignableFrom(it) && !it.isInterface());
        var lemmas =
                ContractPlan.withLemmas(declared).stream()
                        .flatMap(it -> ContractPlan.of(it).lemmas().stream())
                        .toList();
        for (var type : declared) {
            boolean isHidden = plans.selectsContracts() && lemmas.contains(type);
            if (plans.allFor(claims).stream()
                    .anyMatch(it -> isHidden ? it.names(type) : plans.shows(type, it))) {
                var formula = new ContractFormula(system.evaluator(), type);
                sources.locatedAt(
                        type,
                        () ->
                                Rejections.recover(
                                        () -> contracts.add(new ContractAxioms(formula)),
                                        () -> false));
            }
        }
        return contracts;
    }

    /// Returns true for work on annotated lemmas of a large model, which gets fewer samples, and
    /// only a brief explanation of its first failure.
    boolean isDraft() {
        return request.strategy().assumesLemmas()
                && selection.livenessClaims().stream()
                        .allMatch(it ->
                                it.is(Settles.class)
                                        || it.is(Recurs.class)
                                        || !livenessPlan().lemmasOf(it).isEmpty())
                && plans.cover(selection.allRequiredClaims())
                && sizes.model().actions().size() > MAX_ACTIONS_OF_SMALL_MODEL;
    }

    /// Returns true for a draft without liveness claims. Those need the usual samples, which supply
    /// the opaque values of a state that blocks them.
    boolean isSafetyDraft() {
        return isDraft() && selection.livenessClaims().isEmpty();
    }

    /// Returns the names of the theorem's state invariants that are evaluated in some sample.
    List<String> sampledClaimsOfTheorem(List<SymbolicClaim> attempted, Samples samples) {
        return attempted.stream()
                .filter(it ->
                        plans.theorem().contains(it.type())
                                && it.isStateInvariant()
                                && samples.instantiate(it))
                .map(SymbolicClaim::name)
                .toList();
    }

    /// Returns the outcome of a run that has assumed those of these claims that are not required.
    ProofOutcome conditionalOutcome(List<String> names) {
        var requiredNames = Values.map(selection.allRequiredClaims(), ClaimType::name);
        var assumedNames =
                Values.concat(
                        Values.filter(names, it -> !requiredNames.contains(it)),
                        Values.map(livenessPlan().unprovedLemmas(), ClaimType::name));
        return new ProofOutcome.Conditional(
                requiredNames,
                assumedNames,
                Values.map(contracts, it -> it.type().getSimpleName()),
                selection.livenessClaims());
    }

    LivenessPlan livenessPlan() {
        return new LivenessPlan(sizes.model(), plans, selection.livenessClaims());
    }

    /// Returns the contracts that a proof with this plan may use.
    ContractScope contractsFor(ProofPlans.Plan plan) {
        return new ContractScope(Values.filter(contracts, it -> plans.shows(it.type(), plan)));
    }

    ContractScope contractsFor(ClaimType claim) {
        return contractsFor(plans.of(claim).orElse(ProofPlans.Plan.NONE));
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

    List<String> describeAssumptions() {
        return describeAssumptions(List.of());
    }

    /// Lists the model's own assumptions first, and those of every proof last.
    List<String> describeAssumptions(List<String> ofLiveness) {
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
        if (model.system().layout().clocks().isPresent()) {
            sentences.add("Clocks never go back, and may pass the last tick.");
        }
        AssumedSkew.of(model.system()).map(AssumedSkew::describe).ifPresent(sentences::add);
        if (NowClocks.isBound(sizes.model())) {
            sentences.add(NowBinding.ASSUMPTION);
        } else if (sizes.model().actions().stream()
                .flatMap(it -> Records.components(it.record()).stream())
                .anyMatch(it -> it.isAnnotationPresent(Now.class))) {
            sentences.add(
                    plans.allowsAnyClock()
                            ? ProofReport.ANY_CLOCK
                            : "A @Now component takes only the values of its domain in the model.");
        }
        sentences.addAll(describeOpaqueCode());
        sentences.addAll(ofLiveness);
        sentences.add("The setup is valid, and states and messages hold no mutable collections.");
        sentences.add(ProofReport.NO_OVERFLOW);
        return sentences;
    }

    boolean hasOpaqueCode() {
        return !model.system().opaqueNames().isEmpty();
    }

    /// Returns the sentences that name the lines which may break an assumption about opaque values.
    List<String> hazards() {
        return hasOpaqueCode()
                ? model.system().evaluator().opaqueCode().hazards().sentences()
                : List.of();
    }

    private List<String> describeOpaqueCode() {
        var sentences = new ArrayList<String>();
        var opaqueNames = model.system().opaqueNames();
        if (!opaqueNames.isEmpty()) {
            sentences.add(
                    "This code is opaque, so "
                            + (contracts.isEmpty()
                                    ? "nothing is proved about"
                                    : "only contracts describe")
                            + " its results: "
                            + String.join(", ", opaqueNames)
                            + ".");
            sentences.add(
                    "Opaque code terminates, does not throw, and gives equal results for equal"
                            + " arguments. Its results contain no null, no collection with a custom"
                            + " order, and no destination that does not exist.");
        }
        for (var name : model.system().evaluator().opaqueCode().arbitraryNames()) {
            sentences.add("The result of " + name + " stands for any value.");
        }
        var externalNames = model.system().evaluator().opaqueCode().externalNames();
        if (!externalNames.isEmpty()) {
            sentences.add(
                    "This library code, whose source is not checked, has no side effects: "
                            + String.join(", ", externalNames)
                            + ".");
        }
        return sentences;
    }
}
