package dev.ironwright.invariants.induction;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceRequest;
import dev.ironwright.invariants.induction.inference.InvariantInferrer;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.function.Consumer;

/// Checks and infers inductive invariants for a finite instance of a model.
public final class Induction {

    private Induction() {}

    /// Receives progress updates on the thread that runs the induction check.
    @FunctionalInterface
    public interface Listener {
        Listener SILENT = (_, _, _) -> {};

        /// Reports that work on the next obligation begins.
        ///
        /// @param decidedCount the number of obligations decided so far
        /// @param obligationCount the total number of obligations; 0 if it is not known yet
        /// @param taskDescription a description of the current task
        void onProgress(int decidedCount, int obligationCount, String taskDescription);
    }

    /// Decides whether the invariants hold initially, whether every step preserves them, and
    /// whether they imply the properties. After a timeout or cancellation, returns the
    /// partial result.
    ///
    /// When the time is over or the control says stop, this returns what was decided until then.
    ///
    /// @throws dev.ironwright.invariants.induction.domain.InductionException
    ///   if the instance is too large, or no claim is supported
    /// @throws dev.ironwright.protocols.model.MistakeException if model code hangs
    /// @throws IllegalArgumentException if a claim is unknown
    @CheckReturnValue
    public static InductionReport decide(
            Instance instance, InductionRequest request, Control control, Listener listener) {
        rejectFaultyConnections(instance);
        var budget = new TimeBudget(request.limits(), control);
        var slicedInstance =
                new ModelSlicer(instance)
                        .sliceTo(request.invariantNames(), request.propertyNames(), true);
        var results = new InductionResults(slicedInstance, request, budget);
        results.markRefinementsUnchecked(instance.model());
        HangGuard.runWithWatchdog(
                Plan.DEFAULT.stepTime(),
                budget,
                () ->
                        new ObligationChecker(slicedInstance, request, budget, results, listener)
                                .decideAll());
        return results.buildReport();
    }

    /// Searches for lemmas that make the properties inductive, ignoring the model's other claims.
    /// After a timeout or cancellation, returns the best result so far.
    ///
    /// @throws dev.ironwright.invariants.induction.domain.InductionException
    ///   if the instance is too large, or a property is unsupported
    /// @throws dev.ironwright.protocols.model.MistakeException if model code fails
    @CheckReturnValue
    public static InferenceOutcome infer(
            Instance instance,
            InferenceRequest request,
            Control control,
            Consumer<String> progressListener) {
        rejectFaultyConnections(instance);
        var budget = new TimeBudget(request.limits(), control);
        var slicedInstance =
                new ModelSlicer(instance).sliceTo(request.propertyNames(), List.of(), false);
        var inferrer =
                new InvariantInferrer(
                        slicedInstance,
                        request,
                        budget,
                        LemmaFinder.takenNames(instance.model()),
                        progressListener);
        HangGuard.runWithWatchdog(Plan.DEFAULT.stepTime(), budget, inferrer::run);
        return inferrer.bestOutcomeSoFar();
    }

    /// Induction ignores the order of packets, without which a lost suffix has no meaning.
    private static void rejectFaultyConnections(Instance instance) {
        var setup = instance.setup();
        if (setup.breaksConnections()
                || setup.network() == Network.CONNECTIONS && setup.faults().partitions() > 0) {
            throw new InductionException(
                    "the model has faults on connections, which induction does not support; use "
                            + Advice.PROVER_NAME.text());
        }
    }
}
