package dev.ironwright.prover;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.internal.advice.Wording;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.solver.SessionAnswers;
import dev.ironwright.prover.source.SourceIndex;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Proves invariants, step invariants, witnessed claims, refinements and liveness claims for all values of a
/// model's bounds, by translating its Java source to logic.
///
/// ```java
/// var report = Prover.prove(Loader.load("lock"), ProofRequest.DEFAULT, new Control(), _ -> {});
/// ```
public final class Prover {
    /// Symbolic evaluation nests one call for each statement, quantifier and stream operation.
    private static final long STACK_BYTES = 256L << 20;

    private static final int POLL_MILLIS = 100;
    private static final int GRACE_POLL_COUNT = 20;

    private Prover() {}

    /// Attempts a proof, and blocks until it ends. Z3 is loaded on the first call.
    ///
    /// @param progressListener receives a description of each task, possibly on another thread
    /// @throws ProofRequestException if the request names an unknown bound or a claim that is
    ///     neither a safety nor a liveness claim, or if it selects no claim
    /// @throws IllegalStateException if the translation disagrees with the compiled model, which
    ///     is an internal error
    /// @throws java.io.UncheckedIOException if the queries cannot be written
    /// @throws dev.ironwright.protocols.model.MistakeException if the model is malformed
    @CheckReturnValue
    public static ProofReport prove(
            Loaded loadedModel,
            ProofRequest request,
            Control control,
            Consumer<String> progressListener) {
        var budget = budgetOf(request, control);
        return execute(
                new ProofRun(loadedModel, request, budget, progressListener, new ProofMode.Plain()),
                budget);
    }

    /// Like [#prove], but searches for lemmas if an obligation of a safety claim stays open.
    @CheckReturnValue
    public static LemmaProof proveWithSearch(
            Loaded loadedModel,
            ProofRequest request,
            LemmaCompiler compiler,
            Control control,
            Consumer<String> progressListener) {
        return proveWithSearch(loadedModel, request, compiler, control, progressListener, _ -> {});
    }

    /// Also passes on the open obligation that starts the search, possibly on another thread.
    @CheckReturnValue
    public static LemmaProof proveWithSearch(
            Loaded loadedModel,
            ProofRequest request,
            LemmaCompiler compiler,
            Control control,
            Consumer<String> progressListener,
            Consumer<ProofFindings.Failure> onSearch) {
        var budget = budgetOf(request, control);
        var lemmas = new LemmaProofRun(loadedModel, request, compiler, budget, progressListener);
        ProofMode mode =
                request.strategy().assumesLemmas()
                        ? new ProofMode.Plain()
                        : new ProofMode.Searching(lemmas, onSearch);
        return lemmas.result(
                execute(
                        new ProofRun(loadedModel, request, budget, progressListener, mode),
                        budget));
    }

    private static TimeBudget budgetOf(ProofRequest request, Control control) {
        return new TimeBudget(
                InductionLimits.DEFAULT.withTotalTimeLimit(request.timeLimit()), control);
    }

    private static ProofReport execute(ProofRun run, TimeBudget budget) {
        var wording = Wording.current().bindings();
        var proof = SessionAnswers.inheritedBy(run::run);
        var task = new FutureTask<ProofOutcome>(() -> wording.call(proof::get));
        Thread.ofPlatform().daemon().name("prover").stackSize(STACK_BYTES).start(task);
        return run.report(await(task, budget).orElseGet(run::stoppedOutcome));
    }

    /// Returns the model with its proof-only claims. Finding them requires parsing the sources.
    public static Model modelWithProofOnlyClaims(Loaded loadedModel) {
        var model = loadedModel.model();
        var files = loadedModel.sources().files();
        return files.isEmpty()
                ? model
                : ResolvedSources.read(
                        model,
                        files,
                        sources ->
                                ClaimSelection.withProofOnlyClaims(
                                        model,
                                        new SourceIndex(sources, model.type().getClassLoader())));
    }

    /// Waits for the outcome. Returns empty if the task keeps running after it should have stopped.
    private static Optional<ProofOutcome> await(FutureTask<ProofOutcome> task, TimeBudget budget) {
        int latePollCount = 0;
        while (latePollCount < GRACE_POLL_COUNT) {
            try {
                return Optional.of(task.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                latePollCount += budget.isExhausted() ? 1 : 0;
            } catch (InterruptedException _) {
                budget.control().stop();
                Thread.currentThread().interrupt();
                break;
            } catch (ExecutionException e) {
                var cause = Objects.requireNonNullElse(e.getCause(), e);
                Throwables.throwIfUnchecked(cause);
                throw new IllegalStateException(cause);
            }
        }
        return Optional.empty();
    }
}
