package dev.ironwright.prover;

import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofOutcome.Undecided;
import dev.ironwright.prover.ProofRequest.Searches;
import dev.ironwright.prover.contract.BrokenContractException;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.system.GuessedInvariant;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.validation.Samples;
import dev.ironwright.prover.validation.TranslationValidator;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One attempt at a proof: translation, validation, solving, and the explanation of a failure.
/// Another thread may call [#report] when it abandons the run.
final class ProofRun {

    /// Aborts a run. It is an error so that it is not mistaken for an exception of the model.
    static final class Stopped extends Error {
        private static final long serialVersionUID = 1;

        Stopped() {
            super("the proof was stopped", null, false, false);
        }
    }

    private final Loaded loadedModel;
    private final ProofRequest request;
    private final TimeBudget budget;
    private final ProofMode mode;
    private final Consumer<String> progressListener;

    private final ProofProgress progress;
    private final Map<String, Set<Class<?>>> contractsByClaim = new LinkedHashMap<>();
    private final List<QueryFolder.Entry> contractEntries = new ArrayList<>();
    private final FailureAnalysis analysis = new FailureAnalysis();
    private final Optional<QueryFolder> queryFolder;
    private Supplier<List<QueryFolder.Entry>> provedEntries = List::of;

    ProofRun(
            Loaded loadedModel,
            ProofRequest request,
            TimeBudget budget,
            Consumer<String> progressListener,
            ProofMode mode) {
        this.mode = mode;
        this.loadedModel = loadedModel;
        this.request = request;
        this.budget = budget;
        this.progressListener = progressListener;
        progress = new ProofProgress(budget, analysis);
        queryFolder = request.emitDirectory().map(QueryFolder::new);
    }

    ProofOutcome run() {
        var outcome = readAndProve();
        queryFolder
                .filter(_ -> mode.outcomeWithLemmas().isEmpty())
                .ifPresent(folder -> {
                    var openEntries = analysis.indexEntries();
                    folder.writeIndex(
                            outcome.label(),
                            Values.concat(
                                    Values.concat(provedEntries.get(), progress.livenessEntries()),
                                    openEntries));
                });
        return outcome;
    }

    private ProofOutcome readAndProve() {
        var files = loadedModel.sources().files();
        if (files.isEmpty()) {
            return new ProofOutcome.Unsupported(
                    "a model without source files",
                    loadedModel.name(),
                    0,
                    Optional.of("Package the sources next to the classes."));
        }
        progressListener.accept("translating the model");
        var classLoader = loadedModel.model().type().getClassLoader();
        return ResolvedSources.read(
                loadedModel.model(),
                LibrarySources.addTo(files),
                sources -> proveOrReject(new SourceIndex(sources, classLoader)));
    }

    private ProofOutcome proveOrReject(SourceIndex sources) {
        try {
            return Translation.run(this::checkDeadline, () -> prove(translate(sources)));
        } catch (UnsupportedConstructException e) {
            var unsupported =
                    new RejectionSearch(loadedModel, request, this::checkDeadline)
                            .findAll(e, sources);
            progress.recordUnsupported(unsupported);
            return unsupported.getFirst();
        } catch (BrokenContractException e) {
            return new ProofOutcome.BrokenContract(e.contract(), e.problem(), e.remedy());
        } catch (ContractChecks.UnprovedException e) {
            return e.outcome();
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
                analysis.firstOpenObligation(),
                List.of());
    }

    ProofReport report(ProofOutcome outcome) {
        return progress.report(outcome);
    }

    private TranslatedModel translate(SourceIndex sources) {
        var translated = TranslatedModel.of(loadedModel, request, sources);
        progress.recordTranslation(translated);
        return translated;
    }

    private ProofOutcome prove(TranslatedModel translated) {
        var loadingFailure = ObligationSolver.loadingFailure();
        if (loadingFailure.isPresent()) {
            return new ProofOutcome.SolverUnavailable(loadingFailure.get());
        }
        var finder =
                Optional.of(translated)
                        .filter(_ -> request.strategy().searches() == Searches.ALL)
                        .map(it -> FailureAnalysis.modelFinderFor(it, budget::isExhausted));
        var solver =
                new ObligationSolver(
                        translated.model().universes(),
                        request.seed(),
                        queryFolder,
                        finder,
                        budget::isExhausted);
        var obligations = new Obligations(translated, solver, progressListener);
        progress.countWorkOf(solver, obligations);
        progressListener.accept("sampling the compiled model");
        var samples =
                new Samples(
                        translated.model().system(),
                        translated.sizes(),
                        translated.isSafetyDraft());
        var search = prepareSearch(translated, samples, obligations);
        provedEntries = () -> Values.concat(contractEntries, obligations.indexFor(search.claims()));
        var violation =
                translated.isDraft() ? Optional.<ProofOutcome>empty() : runShortCheck(translated);
        boolean rulesOutSearch = violation.isPresent() || !translated.contracts().isEmpty();
        if (rulesOutSearch && mode.searchesForLemmas()) {
            validate(translated, samples, search, GuessedInvariant.rolesByPath(search.guesses()));
        }
        if (violation.isEmpty() && !request.strategy().assumesLemmas()) {
            var checks =
                    new ContractChecks(
                            translated,
                            solver.withoutRoles(),
                            budget::isExhausted,
                            progressListener);
            progress.recordContracts(checks.run(samples, contractEntries));
        }
        var counterexamples =
                new CounterexampleSearch(translated.sizes(), budget, progressListener);
        var safety = new SafetyRun(translated, search, analysis, counterexamples);
        return violation
                .or(() -> solve(safety, samples, obligations, finder))
                .or(() -> safety.findBrokenAssumption(samples))
                .or(() -> audit(safety, samples, solver))
                .or(this::testLivenessOfCandidate)
                .or(() -> concludeSafety(translated, search, obligations))
                .or(() ->
                        progress.liveness()
                                .flatMap(it -> it.prove(search, obligations, solver, finder)))
                .orElseGet(() -> success(translated, search));
    }

    /// Returns empty if all obligations of the safety claims hold.
    private Optional<ProofOutcome> solve(
            SafetyRun safety,
            Samples samples,
            Obligations obligations,
            Optional<ModelFinder> finder) {
        var roles = GuessedInvariant.rolesByPath(safety.search().guesses());
        boolean succeeds = mode.solve(safety, samples, progress.shortCheck(), obligations, finder);
        if (mode.outcomeWithLemmas().isPresent()) {
            return mode.outcomeWithLemmas();
        }
        if (!succeeds && mode.isPartOfSearch()) {
            return Optional.of(
                    new Undecided(
                            Undecided.Cause.SOLVER, analysis.firstOpenObligation(), List.of()));
        }
        // Only the run whose result is reported pays for the validation.
        if (!mode.validatesFirst() && !progress.isValidated()) {
            validate(safety.translated(), samples, safety.search(), roles);
        }
        var omittedClaims = progress.omittedClaims();
        safety.search()
                .droppedLemmas()
                .forEach((name, obligation) ->
                        omittedClaims.put(name, "not proved that " + obligation.description()));
        if (succeeds) {
            analysis.clearProvisional();
            return Optional.empty();
        }
        var violation =
                safety.translated().isDraft()
                        ? runShortCheck(safety.translated())
                        : Optional.<ProofOutcome>empty();
        var outcome = violation.orElseGet(safety::explain);
        if (!(outcome instanceof ProofOutcome.Violated)) {
            mode.salvageLemmas();
        }
        return Optional.of(
                outcome instanceof Undecided && budget.isExhausted() ? stoppedOutcome() : outcome);
    }

    private Optional<ProofOutcome> audit(
            SafetyRun safety, Samples samples, ObligationSolver solver) {
        progressListener.accept("auditing the proof on the compiled model");
        var failure =
                safety.audit(loadedModel, samples, solver.queryCount(), progress::recordObjection);
        if (failure.orElse(null) instanceof ProofOutcome.Unsupported unsupported) {
            progress.recordUnsupported(List.of(unsupported));
        }
        return failure;
    }

    /// The search for lemmas has done the short check, but its remarks on liveness are not this run's.
    private Optional<ProofOutcome> testLivenessOfCandidate() {
        return mode.isPartOfSearch() && progress.shortCheck().isPresent()
                ? checkLivenessBriefly()
                : Optional.empty();
    }

    private Optional<ProofOutcome> checkLivenessBriefly() {
        return progress.liveness().flatMap(LivenessRun::shortCheck);
    }

    private ProofOutcome success(TranslatedModel translated, ProofSearch search) {
        if (request.strategy().assumesLemmas()) {
            return translated.conditionalOutcome(Values.map(search.claims(), SymbolicClaim::name));
        }
        progress.liveness().ifPresent(it -> contractsByClaim.putAll(it.contractsByClaim()));
        return recordProof(translated, search);
    }

    private ProofOutcome recordProof(TranslatedModel translated, ProofSearch search) {
        var generated = Values.map(search.guesses(), GuessedInvariant::name);
        return progress.recordProof(translated, contractsByClaim, generated);
    }

    /// Records the safety claims as proved, unless a short check of the lemmas fails.
    private Optional<ProofOutcome> concludeSafety(
            TranslatedModel translated, ProofSearch search, Obligations obligations) {
        if (request.strategy().assumesLemmas()) {
            return Optional.empty();
        }
        var names = Values.map(search.claims(), SymbolicClaim::name);
        if (progress.shortCheck().isPresent()
                && names.size() > translated.selection().requiredClaims().size()) {
            // The lemmas are reported as proved too, so the warnings must cover them.
            var types = Values.map(search.claims(), SymbolicClaim::type);
            var check = ShortSearch.brief(budget).run(translated.sizes().base(), types);
            boolean overflows = ShortSearch.isOverflow(check);
            if (ShortSearch.isViolation(check) && !overflows) {
                return ShortSearch.violationIn(check);
            }
            if (!overflows && !budget.isExhausted()) {
                progress.recordShortCheck(Optional.of(check));
            }
        }
        if (progress.shortCheck().isPresent() && !translated.isDraft()) {
            progress.recordTautologies(tautologiesAmong(search.claims(), translated, obligations));
        }
        search.claims()
                .forEach(it ->
                        contractsByClaim.put(it.name(), obligations.contractsUnder(List.of(it))));
        var outcome = recordProof(translated, search);
        if (progress.liveness().isPresent()) {
            progress.keepSafetyProof(outcome, translated.describeAssumptions());
        }
        return Optional.empty();
    }

    /// A lemma may state a fact of arithmetic, unless the theorem includes it.
    private static List<String> tautologiesAmong(
            List<SymbolicClaim> claims, TranslatedModel translated, Obligations obligations) {
        return claims.stream()
                .filter(it -> translated.selection().requestedClaims().contains(it.type()))
                .filter(it ->
                        !Model.isProofOnly(it.type().record())
                                || translated.plans().theorem().contains(it.type()))
                .filter(obligations::isTautology)
                .map(SymbolicClaim::name)
                .toList();
    }

    /// Finds what a proof assumes to be absent, such as an overflow, and what makes it vacuous.
    private Optional<ProofOutcome> runShortCheck(TranslatedModel translated) {
        if (mode.isPartOfSearch()) {
            progress.recordShortCheck(mode.shortCheck());
            return Optional.empty();
        }
        if (request.strategy().searches() == Searches.NONE) {
            return Optional.empty();
        }
        progressListener.accept("checking the model briefly");
        var required = translated.selection().requiredClaims();
        var check = ShortSearch.brief(budget).run(translated.sizes().base(), required);
        if (!ShortSearch.isViolation(check)) {
            checkDeadline();
        }
        progress.recordShortCheck(Optional.of(check));
        return ShortSearch.violationIn(check).or(this::checkLivenessBriefly);
    }

    /// Guesses invariants from sampled states. A plain run also validates the translation now.
    private ProofSearch prepareSearch(
            TranslatedModel translated, Samples samples, Obligations obligations) {
        var search =
                SafetyRun.searchFor(translated, samples, obligations, progress.omittedClaims());
        if (mode.validatesFirst() && !request.strategy().assumesLemmas()) {
            validate(translated, samples, search, GuessedInvariant.rolesByPath(search.guesses()));
        }
        if (!translated.selection().livenessClaims().isEmpty()) {
            var run = new LivenessRun(translated, samples, budget, progressListener);
            int comparisons = translated.isDraft() ? 0 : run.validate();
            var assumptions = translated.describeAssumptions(run.assumptions());
            progress.recordLiveness(run, assumptions, comparisons);
        }
        return search;
    }

    private void validate(
            TranslatedModel translated,
            Samples samples,
            ProofSearch search,
            Map<String, Role> roles) {
        progressListener.accept("comparing the translation with the compiled model");
        var validator =
                new TranslationValidator(translated.model(), translated.claims(), samples, roles);
        progress.recordValidation(
                validator.validate(),
                samples.descriptions(),
                translated.sampledClaimsOfTheorem(search.claims(), samples));
    }

    /// Lists the unsupported constructs of a model whose translation has failed.
    private record RejectionSearch(Loaded model, ProofRequest request, Runnable deadlineCheck) {

        private TranslatedModel translateAll(SourceIndex sources) {
            var translated = TranslatedModel.of(model, request, sources);
            if (!translated.selection().livenessClaims().isEmpty()) {
                translated.model().system().forEachStep((_, _) -> Terms.TRUE);
                LivenessRun.collectRejections(translated);
            }
            return translated;
        }

        /// Translates the model again, and continues after each rejection.
        List<ProofOutcome.Unsupported> findAll(
                UnsupportedConstructException first, SourceIndex sources) {
            var rejections = new ArrayList<>(List.of(first));
            try {
                Rejections.collect(
                        rejections,
                        () -> Translation.run(deadlineCheck, () -> translateAll(sources)));
            } catch (RuntimeException | AssertionError | Stopped _) {
                // The translation cannot continue with a substitute. The rejections so far are
                // valid.
            }
            var mainFile = model.sources().files().getFirst().simpleName();
            return rejections.stream()
                    .map(it ->
                            new ProofOutcome.Unsupported(
                                    it.construct(),
                                    it.line() == 0 ? mainFile : it.file(),
                                    it.line(),
                                    it.remedy(),
                                    it.isModelError()))
                    .distinct()
                    .toList();
        }
    }
}
