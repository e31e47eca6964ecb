package dev.ironwright.invariants.induction;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceRequest;
import dev.ironwright.invariants.induction.inference.Inferrer;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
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

        /// The next question is asked.
        ///
        /// @param done how many questions are answered
        /// @param of of how many; 0 when there are none yet
        /// @param what what is being asked now
        void on(int done, int of, String what);
    }

    /// Answers the three questions: whether the invariants hold initially, whether every step keeps
    /// them, and whether they imply the properties.
    ///
    /// When the time is over or the control says stop, this returns what was decided until then.
    ///
    /// @throws dev.ironwright.invariants.induction.domain.InductionException
    ///   if the instance is too large, or no claim is supported
    /// @throws dev.ironwright.protocols.model.MistakeException when code of the model does not return
    /// @throws IllegalArgumentException when there is no such claim
    @CheckReturnValue
    public static InductionReport decide(
            Instance instance, InductionRequest question, Control control, Listener listener) {
        var budget = new TimeBudget(question.limits(), control);
        var narrowed =
                new RelevantModel(instance).to(question.invariants(), question.properties(), true);
        var findings = new InductionResults(narrowed, question, budget);
        findings.expectRefinements(instance.model());
        HangGuard.runWithWatchdog(
                Plan.DEFAULT.stepTime(),
                budget,
                () -> new Obligations(narrowed, question, budget, findings, listener).decide());
        return findings.report();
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
            Consumer<String> progress) {
        var budget = new TimeBudget(request.limits(), control);
        var narrowed = new RelevantModel(instance).to(request.properties(), List.of(), false);
        var inferrer =
                new Inferrer(
                        narrowed,
                        request,
                        budget,
                        LemmaFinder.takenNames(instance.model()),
                        progress);
        HangGuard.runWithWatchdog(Plan.DEFAULT.stepTime(), budget, inferrer::run);
        return inferrer.outcome();
    }
}
