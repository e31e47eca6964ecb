package dev.ironwright.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.LemmaProof.DeadEnd;
import dev.ironwright.prover.lemmas.LemmaProblem;
import dev.ironwright.prover.lemmas.LemmaSearch;
import dev.ironwright.prover.lemmas.ObligationRepair;
import dev.ironwright.prover.lemmas.SearchFailedException;
import dev.ironwright.prover.solver.Answer;
import dev.ironwright.prover.solver.AnswerCache;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.validation.Samples;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Alternates between the search for lemmas and the prover, once a proof has an open obligation.
/// The lemmas are compiled into a copy of the model and proved like any others, so the search is
/// not trusted. Another thread may call [#result] when it abandons the run.
final class LemmaProofRun {
    private static final long SEARCH_WORK = Work.ofSeconds(90);
    private static final long PARTIAL_RESULT_WORK = Work.ofSeconds(8);
    private static final int MAX_ATTEMPTS = 5;
    private static final String STOPPED = "the search was stopped";
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}+");

    private final AnswerCache answers = new AnswerCache();
    private final Loaded model;
    private final ProofRequest request;
    private final LemmaCompiler compiler;
    private final TimeBudget budget;
    private final Consumer<String> progressListener;
    private Optional<Report> shortCheck = Optional.empty();
    private Optional<LemmaSearch> search = Optional.empty();
    private Optional<FailedChecks> checks = Optional.empty();
    private int attemptCount;
    private volatile Optional<LemmaProof> proof = Optional.empty();
    private volatile Optional<LemmaProof.Search> failure = Optional.empty();

    LemmaProofRun(
            Loaded model,
            ProofRequest request,
            LemmaCompiler compiler,
            TimeBudget budget,
            Consumer<String> progressListener) {
        this.model = model;
        this.request = request;
        this.compiler = compiler;
        this.budget = budget;
        this.progressListener = progressListener;
    }

    /// Returns the outcome for the model with the found lemmas, if they prove its safety claims.
    Optional<ProofOutcome> outcome() {
        return proof.map(it -> it.report().outcome());
    }

    /// @param original the report about the model without found lemmas
    LemmaProof result(ProofReport original) {

        return proof.orElseGet(() ->
                new LemmaProof(
                        original,
                        model,
                        failure.filter(_ ->
                                !original.isProved()
                                        && !(original.outcome()
                                                instanceof ProofOutcome.Violated))));
    }

    /// Returns true if it finds and proves sufficient lemmas.
    boolean run(SafetyRun safety, Samples samples, Optional<Report> check, OpenObligation open) {
        shortCheck = check;
        checks = Optional.of(new FailedChecks(safety.translated()));
        fail(STOPPED);
        try {
            if (!safety.translated().contracts().isEmpty()) {
                throw new SearchFailedException("the search does not support contracts");
            }
            if (Chosen.all().stream().anyMatch(Chosen::isLoop)) {
                fail("a loop invariant disables it", Optional.of(DeadEnd.LOOP_INVARIANT));
                return false;
            }
            if (!HangGuard.runWithinBudget(
                    budget.subBudget(workLimit()), () -> alternate(safety, samples, open))) {
                fail(budget.isExhausted() ? STOPPED : "the search reached its limit on work");
            }
        } catch (SearchFailedException e) {
            fail(
                    String.valueOf(e.getMessage()),
                    Optional.of(DeadEnd.FALSE_CLAIM).filter(_ -> e.refutesClaim()));
        } catch (UncheckedIOException e) {
            throw e;
        } catch (UnsupportedConstructException e) {
            search = Optional.empty();
            fail(
                    "the search does not support "
                            + e.description()
                            + e.remedy().map(it -> ". " + it.replaceFirst("\\.$", "")).orElse(""));
        } catch (RuntimeException e) {
            // The ordinary report is still valid, and more useful than a stack trace.
            search = Optional.empty();
            var detail = e.getMessage() == null ? "" : " (" + e.getMessage() + ")";
            fail("the search cannot handle this model" + detail);
        }
        return proof.isPresent();
    }

    /// Leaves time for the prover, and for the explanation of a failure.
    private long workLimit() {
        long available = Work.of(request.timeLimit());
        return Math.clamp(SEARCH_WORK, available / 10, available / 3);
    }

    private void fail(String reason) {
        fail(reason, Optional.empty());
    }

    private void fail(String reason, Optional<DeadEnd> deadEnd) {
        var unproved = search.map(it -> it.statementsBesides(Optional.empty())).orElse(List.of());
        failure =
                Optional.of(
                        new LemmaProof.Search(
                                List.of(),
                                attemptCount,
                                Optional.of(reason),
                                obstacle(),
                                unproved,
                                deadEnd));
    }

    private Optional<ProofFindings.Failure> obstacle() {
        return search.flatMap(LemmaSearch::obstacle)
                .map(it -> {
                    var open =
                            new OpenObligation(
                                    it.obligation().claimName(), it.obligation().actionName());
                    var conjunct =
                            it.counterexample()
                                    .filter(_ -> !budget.isExhausted())
                                    .flatMap(step -> checks.orElseThrow().falseIn(open, step));
                    return new ProofFindings.Failure(open, Answer.SAT, it.counterexample())
                            .withFailedCheck(conjunct);
                });
    }

    private void alternate(SafetyRun safety, Samples samples, OpenObligation firstOpen) {
        var translated = safety.translated();
        var lemmas =
                new LemmaSearch(
                        problemOf(translated, samples),
                        progressListener,
                        safety.analysis()::suspect);
        search = Optional.of(lemmas);
        var solver =
                new ObligationSolver(
                        translated.model().universes(),
                        request.seed(),
                        Optional.empty(),
                        Optional.empty(),
                        budget::isExhausted);
        var repair =
                new ObligationRepair(
                        lemmas,
                        solver,
                        FailureAnalysis.modelFinderFor(translated, budget::isExhausted),
                        translated.model().assumptions());
        for (int round = 1; ; round++) {
            var source = lemmas.complete();
            var open = source.hasLemmas() ? attempt(source.lemmas()) : List.of(firstOpen);
            if (open.isEmpty()) {
                return;
            }
            progressListener.accept(
                    "searching for lemmas: another way to show that "
                            + open.getFirst().description());
            if (round == MAX_ATTEMPTS
                    || Values.filter(open, it -> repair.repair(source, it.name())).isEmpty()) {
                open.forEach(it -> source.abandon(it.name()));
                var meaning = open.getFirst().claimName().flatMap(source::meaningOf);
                throw new SearchFailedException(
                        source.hasLemmas()
                                ? "even with the found lemmas, the solver did not prove that "
                                        + open.getFirst().description()
                                        + meaning.map(it -> " (" + it + ")").orElse("")
                                : "the model's own invariants suffice in small instances");
            }
        }
    }

    private LemmaProblem problemOf(TranslatedModel translated, Samples samples) {
        var claims = new ArrayList<LemmaProblem.KnownClaim>();
        for (var claim : translated.claims()) {
            var plan = translated.plans().of(claim.type());
            boolean isRequired = translated.selection().requiredClaims().contains(claim.type());
            if (isRequired || samples.satisfy(claim)) {
                claims.add(
                        new LemmaProblem.KnownClaim(
                                claim,
                                isRequired,
                                plan.map(ProofPlans.Plan::lemmas),
                                plan.filter(ProofPlans.Plan::isImplication).isPresent()));
            }
        }
        var words =
                model.sources().files().stream()
                        .flatMap(it -> WORD.matcher(it.text()).results())
                        .map(MatchResult::group)
                        .collect(Collectors.toSet());
        var formatter = new JavaSourceFormatter(model.model().type(), compiler::importsType);
        return new LemmaProblem(
                translated.model(),
                translated.sizes(),
                claims,
                SafetyRun.guessesFor(translated, samples, false),
                formatter,
                words,
                request.seed());
    }

    /// Gives lemmas to the prover, and returns the obligations that stay open.
    private List<OpenObligation> attempt(List<InferredLemma> lemmas) {
        attemptCount++;
        var copy = compiler.compile(lemmas);
        var report = prove(copy, lemmas, requestFor(lemmas, Optional.empty()));

        var open = Values.map(report.findings().failures(), ProofFindings.Failure::obligation);
        if (report.isProved() || report.findings().safetyProof().isPresent()) {
            var emitted =
                    request.emitDirectory().isEmpty()
                            ? report
                            : prove(copy, lemmas, requestFor(lemmas, request.emitDirectory()));
            proof =
                    Optional.of(
                            new LemmaProof(
                                    emitted,
                                    copy,
                                    Optional.of(
                                            LemmaProof.Search.succeeded(lemmas, attemptCount))));
            return List.of();
        }
        HangGuard.checkDeadline();
        if (open.isEmpty()) {
            throw new SearchFailedException(
                    "the prover's result for the found lemmas is " + report.outcome().label());
        }
        return open;
    }

    private ProofRequest requestFor(List<InferredLemma> lemmas, Optional<Path> emitDirectory) {
        var old = request.strategy();
        var names =
                old.lemmaNames()
                        .map(it -> Values.concat(it, Values.map(lemmas, InferredLemma::name)));
        var strategy =
                new ProofRequest.Strategy(
                        names, false, old.searches(), old.omitsConditionalClaims());
        return new ProofRequest(
                request.propertyNames(),
                request.scope(),
                request.seed(),
                emitDirectory,
                request.timeLimit(),
                strategy,
                request.includesLiveness());
    }

    private ProofReport prove(Loaded copy, List<InferredLemma> lemmas, ProofRequest attempt) {
        var prefix = "with " + lemmas.size() + (lemmas.size() == 1 ? " lemma: " : " lemmas: ");
        var run =
                new ProofRun(
                        copy,
                        attempt,
                        budget,
                        it -> progressListener.accept(prefix + it),
                        new ProofMode.Candidate(shortCheck, search.orElseThrow().refutedGuesses()));
        return run.report(answers.during(run::run));
    }

    /// After a failure, proves the lemmas that do not rest on what stayed open.
    void proveSettledLemmas() {
        if (search.isEmpty() || budget.isExhausted()) {
            return;
        }
        try {
            HangGuard.runWithinBudget(
                    budget.subBudget(PARTIAL_RESULT_WORK), search.get()::completeTheRest);
            for (int round = 0; round < 2 && search.get().settledLemmas().hasLemmas(); round++) {
                var source = search.get().settledLemmas();
                var lemmas = source.lemmas();
                var report =
                        prove(
                                compiler.compile(lemmas),
                                lemmas,
                                requestFor(lemmas, Optional.empty())
                                        .withLiveness(false)
                                        .withProperties(Values.map(lemmas, InferredLemma::name)));
                if (report.isProved()) {
                    search.get().findObstacleDespite(source);
                    failure =
                            failure.map(it ->
                                    new LemmaProof.Search(
                                            lemmas,
                                            attemptCount + 1,
                                            it.failureReason(),
                                            obstacle(),
                                            search.get().statementsBesides(Optional.of(source)),
                                            it.deadEnd()));
                    return;
                }
                report.findings().failures().forEach(it -> source.abandon(it.obligation().name()));
            }
        } catch (RuntimeException | ProofRun.Stopped _) {
            // The failure has been explained already, and is reported without lemmas.
        }
    }
}
