package dev.ironwright.invariants.induction;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.protocols.model.Instance;

/// Checks whether a set of invariants is inductive for a finite instance of a model.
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
    /// @throws dev.ironwright.invariants.induction.domain.InductionException when a type has no domain or too many values, or the model uses what
    ///     induction does not look at, and so nothing can be decided
    /// @throws dev.ironwright.protocols.model.MistakeException when code of the model does not return
    /// @throws IllegalArgumentException when there is no such claim
    @CheckReturnValue
    public static InductionReport decide(
            Instance instance, InductionRequest question, Control control, Listener listener) {
        var budget = new TimeBudget(question.limits(), control);
        var narrowed = new RelevantModel(instance).to(question);
        var findings = new InductionResults(narrowed, question, budget);
        HangGuard.over(
                Plan.DEFAULT.stepTime(),
                budget,
                () -> ObligationScheduler.decide(narrowed, question, budget, findings, listener));
        return findings.report();
    }
}
