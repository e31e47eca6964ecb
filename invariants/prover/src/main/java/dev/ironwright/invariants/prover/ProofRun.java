package dev.ironwright.invariants.prover;

import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.prover.ProofOutcome.Undecided;
import dev.ironwright.invariants.prover.solver.ObligationSolver;
import dev.ironwright.invariants.prover.source.Evaluator;
import dev.ironwright.invariants.prover.source.SourceIndex;
import dev.ironwright.invariants.prover.system.EnvironmentSteps;
import dev.ironwright.invariants.prover.system.GuessedInvariant;
import dev.ironwright.invariants.prover.system.InvariantCandidates;
import dev.ironwright.invariants.prover.system.SymbolicBounds;
import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.invariants.prover.system.SymbolicModel;
import dev.ironwright.invariants.prover.system.TransitionSystem;
import dev.ironwright.invariants.prover.validation.ModelSizes;
import dev.ironwright.invariants.prover.validation.Samples;
import dev.ironwright.invariants.prover.validation.TranslationValidator;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.invariants.prover.value.UnsupportedConstructException;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// One attempt at a proof: translation, validation, solving, and the explanation of a failure.
/// Another thread may call [#report] when it abandons the run.
final class ProofRun {

    /// Aborts a run. It is an error so that it is not mistaken for an exception of the model.
    private static final class Stopped extends Error {
        private static final long serialVersionUID = 1;

        Stopped() {
            super("the proof was stopped", null, false, false);
        }
    }

    private final Loaded loadedModel;
    private final ProofRequest request;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;

    private final Map<String, String> omittedClaims = Collections.synchronizedMap(new TreeMap<>());
    private volatile List<String> parameters = List.of();
    private volatile List<String> assumptions = List.of();
    private volatile List<String> provedClaims = List.of();
    private volatile List<String> generatedInvariants = List.of();
    private volatile List<String> validatedBounds = List.of();
    private volatile int comparisonCount;
    private volatile IntSupplier obligationCount = () -> 0;
    private volatile IntSupplier solverCallCount = () -> 0;
    private volatile Optional<OpenObligation> openObligation = Optional.empty();

    ProofRun(
            Loaded loadedModel,
            ProofRequest request,
            TimeBudget budget,
            Consumer<String> progressListener) {
        this.loadedModel = loadedModel;
        this.request = request;
        this.budget = budget;
        this.progressListener = progressListener;
    }

    ProofOutcome run() {
        var files = loadedModel.sources().files();
        if (files.isEmpty()) {
            return new ProofOutcome.Unsupported(
                    "a model without source files",
                    loadedModel.name(),
                    0,
                    Optional.of("Package the sources next to the classes."));
        }
        progressListener.accept("translating the model");
        try {
            return ResolvedSources.read(
                    loadedModel.model(),
                    files,
                    sources ->
                            Translation.run(
                                    this::checkDeadline,
                                    () ->
                                            prove(
                                                    new Evaluator(
                                                            new SourceIndex(
                                                                    sources,
                                                                    loadedModel
                                                                            .model()
                                                                            .type()
                                                                            .getClassLoader())))));
        } catch (UnsupportedConstructException e) {
            return new ProofOutcome.Unsupported(
                    e.construct(),
                    e.line() == 0 ? files.getFirst().simpleName() : e.file(),
                    e.line(),
                    e.remedy());
        } catch (Stopped _) {
            return stoppedOutcome();
        }
    }

    private void checkDeadline() {
        if (budget.isExhausted()) {
            throw new Stopped();
        }
    }

    Undecided stoppedOutcome() {
        return new Undecided(
                budget.isCancelled() ? Undecided.Cause.CANCELLED : Undecided.Cause.TIME_LIMIT,
                openObligation,
                List.of());
    }

    ProofReport report(ProofOutcome outcome) {
        var statistics =
                new ProofReport.Statistics(
                        obligationCount.getAsInt(),
                        solverCallCount.getAsInt(),
                        comparisonCount,
                        validatedBounds,
                        budget.elapsed());
        boolean isProved = outcome instanceof ProofOutcome.Proved;
        synchronized (omittedClaims) {
            return new ProofReport(
                    outcome,
                    isProved ? provedClaims : List.of(),
                    omittedClaims,
                    parameters,
                    assumptions,
                    isProved ? generatedInvariants : List.of(),
                    statistics);
        }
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

    private ProofOutcome prove(Evaluator evaluator) {
        var sizes =
                sizesOf(
                        loadedModel,
                        request,
                        ClaimSelection.withProofOnlyClaims(
                                loadedModel.model(), evaluator.sources()));
        var selection = ClaimSelection.of(sizes.model(), request);
        omittedClaims.putAll(selection.omittedClaims());
        var scope = request.scope();
        var bounds =
                new SymbolicBounds(
                        evaluator,
                        sizes.model().bounds(),
                        scope.keptMaximums(),
                        scope.fixedBounds());
        parameters = bounds.descriptions();
        var model = SymbolicModel.of(evaluator, sizes.model(), bounds, scope.network());
        parameters = Values.concat(parameters, model.boundsChecks());
assumptions = describeAssumptions(model, selection);
        var claims = translateClaims(selection, model.system(), evaluator.sources());
        var loadingFailure = ObligationSolver.loadingFailure();
        if (loadingFailure.isPresent()) {
            return new ProofOutcome.SolverUnavailable(loadingFailure.get());
        }
        var search = prepareSearch(model, sizes, selection, claims);
        openObligation = search.run();
        search.droppedLemmas()
                .forEach((name, obligation) ->
                        omittedClaims.put(name, "not proved that " + obligation.description()));
        if (openObligation.isEmpty()) {
            provedClaims = Values.map(search.claims(), SymbolicClaim::name);
            generatedInvariants = Values.map(search.guesses(), GuessedInvariant::name);
            return new ProofOutcome.Proved();
        }
        if (!request.strategy().searchesCounterexamples()) {
            return new Undecided(Undecided.Cause.SOLVER, openObligation, List.of());
        }

        var outcome =
                new CounterexampleSearch(sizes, budget, progressListener)
                        .explain(
                                openObligation.orElseThrow(),
                                selection.requiredClaims(),
                                search.claims());
        return outcome instanceof Undecided && budget.isExhausted() ? stoppedOutcome() : outcome;
    }

    /// Returns the required claims and the supported lemmas, in declaration order.
    private List<SymbolicClaim> translateClaims(
            ClaimSelection selection, TransitionSystem system, SourceIndex sources) {
        var types = new ArrayList<>(Values.concat(selection.requiredClaims(), selection.lemmas()));
        types.sort(Comparator.comparingInt(type -> sources.declarationIndexOf(type.record())));
        var claims = new ArrayList<SymbolicClaim>();
        for (var type : types) {
            try {
                claims.add(SymbolicClaim.of(system, type));
            } catch (UnsupportedConstructException e) {
                if (selection.requiredClaims().contains(type)) {
                    throw e;
                }
                omittedClaims.put(
                        type.name(),
                        "not supported: " + e.construct() + " (" + e.file() + ":" + e.line() + ")");
            }
        }
        return claims;
    }

    /// Guesses invariants from sampled states, and validates the translation in them.
    private ProofSearch prepareSearch(
            SymbolicModel model,
            ModelSizes sizes,
            ClaimSelection selection,
            List<SymbolicClaim> translatedClaims) {
        progressListener.accept("comparing the translation with the compiled model");
        var samples = new Samples(model.system(), sizes);
        var guessGroups =
                Values.map(
                        InvariantCandidates.of(model.system()),
                        group -> Values.filter(group, samples::support));
        var requiredClaims =
                Set.copyOf(
                        Values.filter(
                                translatedClaims,
                                claim -> selection.requiredClaims().contains(claim.type())));
        var claims = new ArrayList<SymbolicClaim>();
        for (var claim : translatedClaims) {
            if (requiredClaims.contains(claim) || samples.satisfy(claim)) {
                claims.add(claim);
            } else {
                omittedClaims.put(claim.name(), "false in a sampled state");
            }
        }
        var solver =
                new ObligationSolver(
                        model.universes(),
                        request.seed(),
                        request.emitDirectory(),
                        budget::isExhausted);
        var obligations =
                new Obligations(model, solver, request.strategy().isBrief(), progressListener);
        solverCallCount = solver::queryCount;
        obligationCount = obligations::dischargedCount;
        var search = new ProofSearch(obligations, claims, requiredClaims, guessGroups);
        comparisonCount =
                new TranslationValidator(
                                model,
                                translatedClaims,
                                samples,
                                GuessedInvariant.rolesByPath(search.guesses()))
                        .validate();
        validatedBounds = samples.descriptions();
        return search;
    }

    private List<String> describeAssumptions(SymbolicModel model, ClaimSelection selection) {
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
        for (var claim : Values.concat(selection.requiredClaims(), selection.lemmas())) {
            var condition = claim.record().getAnnotation(When.class);
            if (condition != null) {
                sentences.add(
                        claim.name()
                                + " applies only to bounds for which "
                                + condition.value()
                                + " is true.");
            }
        }
        sentences.add("The setup is valid, and states and messages hold no mutable collections.");
        sentences.add("No integer overflows.");
        return sentences;
    }
}
