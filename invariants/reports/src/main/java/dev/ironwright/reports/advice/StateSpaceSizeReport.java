package dev.ironwright.reports.advice;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Optional;

/// An estimate of a model's state space, with suggestions for reducing it.
///
/// @param baselineEstimate the estimate for the unchanged model
/// @param boundGrowths the growth factor of each bound
/// @param advice the suggestions, most effective first
/// @param rejectionReasons one sentence for each reduction that cannot be applied
/// @param baselineCount the state counts of the unchanged model
public record StateSpaceSizeReport(
        Estimate baselineEstimate,
        List<Growth> boundGrowths,
        List<ReductionAdvice> advice,
        List<String> rejectionReasons,
        StateCount baselineCount) {

    public StateSpaceSizeReport {
        boundGrowths = List.copyOf(boundGrowths);
        advice = List.copyOf(advice);
        rejectionReasons = List.copyOf(rejectionReasons);
    }

    /// The result of searching again with a suggested reduction applied.
    ///
    /// @param skippedAdvice more effective suggestions that were skipped because they require
    ///     editing the model
    /// @param countAfter the state counts with the suggestion, under the same time limit
    public record AppliedAdvice(
            ReductionAdvice advice, List<ReductionAdvice> skippedAdvice, StateCount countAfter) {

        public AppliedAdvice {
            skippedAdvice = List.copyOf(skippedAdvice);
        }
    }

    /// Estimates the size within the plan's time limit. Searches with smaller bounds take up
    /// to twice that time, and trials of the suggestions the same time again.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when there is no initial state
    @CheckReturnValue
    public static StateSpaceSizeReport estimateAndAdvise(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        var levelTotals = new StateCountRecorder(listener);
        var estimate = Estimate.of(instance, plan, control, levelTotals);
        var boundGrowths = Growth.all(instance, estimate, plan, control, listener);
        var baselineCount =
                StateCount.of(estimate, levelTotals.stateCountsByDepth())
                        .withExtrapolatedTotal(boundGrowths);
        var baselineReport =
                new StateSpaceSizeReport(
                        estimate, boundGrowths, List.of(), List.of(), baselineCount);
        var advisor = new ReductionAdvisor(instance, plan, control, listener, baselineReport);
        var advice = advisor.findSuggestions();
        return new StateSpaceSizeReport(
                estimate, boundGrowths, advice, advisor.rejectionReasons(), baselineCount);
    }

    /// Applies the best advice that needs no change to the model, if there is any.
    public Optional<AppliedAdvice> applyBestAdvice(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        for (int i = 0; i < advice.size(); i++) {
            var candidateAdvice = advice.get(i);
            if (candidateAdvice.searchOverride().isPresent()) {
                var countAfter =
                        StateCount.countWithOverride(
                                candidateAdvice.searchOverride().get(),
                                instance,
                                plan,
                                control,
                                listener);
                return Optional.of(
                        new AppliedAdvice(candidateAdvice, advice.subList(0, i), countAfter));
            }
        }
        return Optional.empty();
    }
}
