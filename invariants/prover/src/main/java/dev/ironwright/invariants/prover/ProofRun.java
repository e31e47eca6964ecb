package dev.ironwright.invariants.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.prover.ProofOutcome.Undecided;
import dev.ironwright.invariants.prover.ProofRequest.Searches;
import dev.ironwright.invariants.prover.solver.ModelFinder;
import dev.ironwright.invariants.prover.solver.ObligationSolver;
import dev.ironwright.invariants.prover.solver.QueryFolder;
import dev.ironwright.invariants.prover.source.SourceIndex;
import dev.ironwright.invariants.prover.system.GuessedInvariant;
import dev.ironwright.invariants.prover.system.InvariantCandidates;
import dev.ironwright.invariants.prover.system.SymbolicClaim;
import dev.ironwright.invariants.prover.validation.CounterexampleReader;
import dev.ironwright.invariants.prover.validation.SampledError;
import dev.ironwright.invariants.prover.validation.Samples;
import dev.ironwright.invariants.prover.validation.TranslationValidator;
import dev.ironwright.invariants.prover.value.Rejections;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.invariants.prover.value.UnsupportedConstructException;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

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

    private static final long SHORT_CHECK_STATES = 10_000;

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
    private volatile Optional<LivenessRun> liveness = Optional.empty();
    private volatile List<ClaimType> theorem = List.of();
    private volatile IntSupplier obligationCount = () -> 0;
    private volatile IntSupplier solverCallCount = () -> 0;
    private volatile Optional<Report> shortCheck = Optional.empty();
    private volatile List<ProofOutcome.Unsupported> unsupported = List.of();
    private volatile Optional<ProofReport> safetyProof = Optional.empty();
    private final FailureAnalysis analysis = new FailureAnalysis();
    private final Optional<QueryFolder> queryFolder;
    private Supplier<List<QueryFolder.Entry>> provedEntries = List::of;

    ProofRun(
            Loaded loadedModel,
            ProofRequest request,
            TimeBudget budget,
            Consumer<String> progressListener) {
        this.loadedModel = loadedModel;
        this.request = request;
        this.budget = budget;
        this.progressListener = progressListener;
        queryFolder = request.emitDirectory().map(QueryFolder::new);
    }

    ProofOutcome run() {
        var outcome = readAndProve();
        queryFolder.ifPresent(folder -> {
            var openEntries =
                    Values.map(
                            analysis.failures(),
                            it ->
                                    new QueryFolder.Entry(
                                            it.obligation().description(),
                                            it.answer().label(),
                                            List.of(),
                                            List.of()));
            folder.writeIndex(
                    outcome.label(),
                    Values.concat(
                            Values.concat(provedEntries.get(), livenessEntries()), openEntries));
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
                files,
                sources -> proveOrReject(new SourceIndex(sources, classLoader)));
    }

    private ProofOutcome proveOrReject(SourceIndex sources) {
        try {
            return Translation.run(this::checkDeadline, () -> prove(translate(sources)));
        } catch (UnsupportedConstructException e) {
            unsupported = allUnsupported(e, sources);
            return unsupported.getFirst();
        } catch (Stopped _) {
            return stoppedOutcome();
        }
    }

    /// Translates the model again, and continues after each rejection.
    private List<ProofOutcome.Unsupported> allUnsupported(
            UnsupportedConstructException first, SourceIndex sources) {
        var rejections = new ArrayList<>(List.of(first));
        try {
            Rejections.collect(
                    rejections,
                    () ->
                            Translation.run(
                                    this::checkDeadline,
                                    () -> TranslatedModel.of(loadedModel, request, sources)));
        } catch (RuntimeException | AssertionError | Stopped _) {
            // The translation cannot continue with a substitute. The rejections so far remain
            // valid.
        }
        var mainFile = loadedModel.sources().files().getFirst().simpleName();
        return rejections.stream()
                .map(it ->
                        new ProofOutcome.Unsupported(
                                it.construct(),
                                it.line() == 0 ? mainFile : it.file(),
                                it.line(),
                                it.remedy()))
                .distinct()
                .toList();
    }

    private List<QueryFolder.Entry> livenessEntries() {
        return liveness.map(LivenessRun::entries).orElse(List.of());
    }

    private void checkDeadline() {
        if (budget.isExhausted()) {
            throw new Stopped();
        }
    }

    Undecided stoppedOutcome() {
        return new Undecided(
                budget.isCancelled() ? Undecided.Cause.CANCELLED : Undecided.Cause.TIME_LIMIT,
                firstOpenObligation(),
                List.of());
    }

    private Optional<OpenObligation> firstOpenObligation() {
        return analysis.failures().stream().map(ProofFindings.Failure::obligation).findFirst();
    }

    ProofReport report(ProofOutcome outcome) {
        return report(outcome, assumptions);
    }

    private ProofReport report(ProofOutcome outcome, List<String> usedAssumptions) {
        var statistics =
                new ProofReport.Statistics(
                        obligationCount.getAsInt() + livenessEntries().size(),
                        solverCallCount.getAsInt(),
                        comparisonCount,
                        validatedBounds,
                        budget.elapsed());
        boolean isProved = outcome instanceof ProofOutcome.Proved;
        boolean isModelError =
                outcome instanceof ProofOutcome.Violated it && it.claimName().isEmpty();
        synchronized (omittedClaims) {
            return new ProofReport(
                    outcome,
                    isProved ? provedClaims : List.of(),
                    omittedClaims,
                    parameters,
                    usedAssumptions,
                    isProved ? generatedInvariants : List.of(),
                    new ProofFindings(
                            shortCheck,
                            analysis.failures(),
                            unsupported,
                            isProved ? theorem : List.of(),
                            liveness.filter(_ -> isProved)
                                    .map(LivenessRun::proofs)
                                    .orElse(List.of()),
                            liveness.flatMap(LivenessRun::failure),
                            safetyProof.filter(_ -> !isProved && !isModelError)),
                    statistics);
        }
    }

    private TranslatedModel translate(SourceIndex sources) {
        var translated = TranslatedModel.of(loadedModel, request, sources);
        omittedClaims.putAll(translated.omittedClaims());
        parameters =
                Values.concat(
                        translated.model().bounds().descriptions(),
                        translated.model().boundsChecks());
        assumptions = translated.describeAssumptions(request);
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
                        .map(it ->
                                FailureAnalysis.modelFinderFor(
                                        it.model(), it.sizes(), budget::isExhausted));
        var solver =
                new ObligationSolver(
                        translated.model().universes(),
                        request.seed(),
                        queryFolder,
                        finder,
                        budget::isExhausted);
        var obligations =
                new Obligations(
                        translated.model(), solver, request.strategy().isBrief(), progressListener);
        solverCallCount = solver::queryCount;
        obligationCount = obligations::dischargedCount;
        progressListener.accept("comparing the translation with the compiled model");
        var samples = new Samples(translated.model().system(), translated.sizes());
        var search = prepareSearch(translated, samples, obligations);
        provedEntries = () -> obligations.indexFor(search.claims());
        return runShortCheck(translated)
                .or(() -> solve(translated, search, obligations, finder))
                .or(() -> findBrokenAssumption(translated, samples, search))
                .or(() -> concludeSafety(translated, search))
                .or(() -> liveness.flatMap(it -> it.prove(search, obligations, solver, finder)))
                .orElseGet(() -> success(translated, search));
    }

    /// The solver assumes that opaque code does not fail, which a sampled execution may refute.
    private Optional<ProofOutcome> findBrokenAssumption(
            TranslatedModel translated, Samples samples, ProofSearch search) {
        var claims = Values.map(search.claims(), SymbolicClaim::type);
        boolean hasOpaqueCode = !translated.model().system().opaqueNames().isEmpty();
        return samples.firstError(hasOpaqueCode ? claims : List.of())
                .map(error ->
                        new CounterexampleSearch(translated.sizes(), budget, progressListener)
                                .explain(error, claims));
    }

    /// Attempts the obligations, and explains a failure if there is a finder. Returns empty if all hold.
    private Optional<ProofOutcome> solve(
            TranslatedModel translated,
            ProofSearch search,
            Obligations obligations,
            Optional<ModelFinder> finder) {
        Predicate<Obligations.Failure> onFailure =
                failure -> {
                    var reader =
                            new CounterexampleReader(
                                    translated.model(),
                                    translated.sizes(),
                                    obligations.state(),
                                    search.claims(),
                                    failure.premises());
                    finder.ifPresentOrElse(
                            it -> analysis.addExplained(failure, it, reader),
                            () -> analysis.add(failure));
                    return finder.isPresent();
                };
        boolean succeeds =
                request.strategy().assumesLemmas()
                        ? search.runAssumingLemmas(onFailure)
                        : search.run(onFailure);
        search.droppedLemmas()
                .forEach((name, obligation) ->
                        omittedClaims.put(name, "not proved that " + obligation.description()));
        if (succeeds) {
            return Optional.empty();
        }
        if (finder.isEmpty()) {
            return Optional.of(
                    new Undecided(Undecided.Cause.SOLVER, firstOpenObligation(), List.of()));
        }
        var outcome =
                new CounterexampleSearch(translated.sizes(), budget, progressListener)
                        .explain(
                                analysis, translated.selection().requiredClaims(), search.claims());
        return Optional.of(
                outcome instanceof Undecided && budget.isExhausted() ? stoppedOutcome() : outcome);
    }

    private ProofOutcome success(TranslatedModel translated, ProofSearch search) {
        var names = Values.map(search.claims(), SymbolicClaim::name);
        if (request.strategy().assumesLemmas()) {
            var requiredNames =
                    Values.map(translated.selection().allRequiredClaims(), ClaimType::name);
            return new ProofOutcome.Conditional(
                    requiredNames, Values.filter(names, it -> !requiredNames.contains(it)));
        }
        setProved(
                translated,
                Values.concat(
                        names,
                        Values.map(translated.selection().livenessClaims(), ClaimType::name)));
        return new ProofOutcome.Proved();
    }

    private void setProved(TranslatedModel translated, List<String> names) {
        provedClaims = names;
        theorem = Values.filter(translated.plans().theorem(), it -> names.contains(it.name()));
    }

    /// Records the safety claims as proved, unless a short check of the lemmas fails.
    private Optional<ProofOutcome> concludeSafety(TranslatedModel translated, ProofSearch search) {
        if (request.strategy().assumesLemmas()) {
            return Optional.empty();
        }
        var names = Values.map(search.claims(), SymbolicClaim::name);
        if (shortCheck.isPresent()
                && names.size() > translated.selection().requiredClaims().size()) {
            // The lemmas are reported as proved too, so the warnings must cover them.
            var check =
                    new ShortSearch(SHORT_CHECK_STATES, budget)
                            .run(
                                    translated.sizes().base(),
                                    Values.map(search.claims(), SymbolicClaim::type));
            boolean overflows =
                    check.verdict() instanceof Verdict.Failed(var error, var _)
                            && SampledError.isOverflow(error.what());
            if (ShortSearch.isViolation(check) && !overflows) {
                return Optional.of(
                        new ProofOutcome.Violated(
                                OpenObligation.refutedBy(check.verdict()), check));
            }
            if (!overflows && !budget.isExhausted()) {
                shortCheck = Optional.of(check);
            }
        }
        setProved(translated, names);
        generatedInvariants = Values.map(search.guesses(), GuessedInvariant::name);
        if (liveness.isPresent() && !names.isEmpty()) {
            safetyProof =
                    Optional.of(
                            report(
                                    new ProofOutcome.Proved(),
                                    translated.describeAssumptions(request)));
        }
        return Optional.empty();
    }

    /// Finds what a proof assumes to be absent, such as an overflow, and what makes it vacuous.
    private Optional<ProofOutcome> runShortCheck(TranslatedModel translated) {
        if (request.strategy().searches() == Searches.NONE) {
            return Optional.empty();
        }
        progressListener.accept("checking the model briefly");
        var check =
                new ShortSearch(SHORT_CHECK_STATES, budget)
                        .run(translated.sizes().base(), translated.selection().requiredClaims());
        if (!ShortSearch.isViolation(check)) {
            checkDeadline();
        }
        shortCheck = Optional.of(check);
        return shortCheck
                .filter(ShortSearch::isViolation)
                .<ProofOutcome>map(
                        it -> new ProofOutcome.Violated(OpenObligation.refutedBy(it.verdict()), it))
                .or(() -> liveness.flatMap(LivenessRun::shortCheck));
    }

    /// Guesses invariants from sampled states, and validates the translation in them.
    private ProofSearch prepareSearch(
            TranslatedModel translated, Samples samples, Obligations obligations) {
        var model = translated.model();
        boolean isPlanned = translated.plans().cover(translated.selection().allRequiredClaims());
        var guessGroups =
                Values.map(InvariantCandidates.of(model.system(), !isPlanned), samples::plausible);
        var requiredClaims =
                Set.copyOf(
                        Values.filter(
                                translated.claims(),
                                claim ->
                                        translated
                                                .selection()
                                                .requiredClaims()
                                                .contains(claim.type())));
        var claims = new ArrayList<SymbolicClaim>();
        for (var claim : translated.claims()) {
            if (requiredClaims.contains(claim) || samples.satisfy(claim)) {
                claims.add(claim);
            } else {
                omittedClaims.put(claim.name(), ProofReport.FALSE_IN_SAMPLE);
            }
        }
        var search =
                new ProofSearch(
                        obligations, claims, requiredClaims, guessGroups, translated.plans());
        var roles = GuessedInvariant.rolesByPath(search.guesses());
        int comparisons =
                new TranslationValidator(model, translated.claims(), samples, roles).validate();
        validatedBounds = samples.descriptions();
        if (!translated.selection().livenessClaims().isEmpty()) {
            var run = new LivenessRun(translated, samples, budget, progressListener);
            comparisons += run.validate();
            assumptions = Values.concat(translated.describeAssumptions(request), run.assumptions());
            liveness = Optional.of(run);
        }
        comparisonCount = comparisons;
        return search;
    }
}
