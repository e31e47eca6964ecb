package dev.ironwright.operations.estimate;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.estimate.SymbolicTrial;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.advice.StateSpaceSizeReport;

import java.time.Duration;
import java.util.Optional;

/// A request to estimate the size of a model's state space from a time-limited search.
///
/// @param searchPlan the search settings; without a time limit, the search runs for ten seconds
/// @param appliesAdvice whether to search again with the best advice that needs no change to the
///     model
public record StateSpaceEstimation(Instance instance, Plan searchPlan, boolean appliesAdvice) {

    public StateSpaceEstimation {
        if (searchPlan.maxTime().equals(Plan.Limits.NONE.time())) {
            searchPlan = searchPlan.withMaxTime(Duration.ofSeconds(10));
        }
        if (searchPlan.order() == Order.SYMBOLIC || searchPlan.order() == Order.HOST_SETS) {
            searchPlan = searchPlan.withOrder(Order.BREADTH_FIRST);
        }
    }

    /// The estimated size, and the effect of the advice that was applied, if any.
    ///
    /// @param symbolicTrial a trial that favours symbolic search
    public record EstimateResult(
            StateSpaceSizeReport sizeReport,
            Optional<StateSpaceSizeReport.AppliedAdvice> appliedAdvice,
            Optional<SymbolicTrial> symbolicTrial) {}

    public EstimateResult run(Control control, Progress.Listener listener) {
        var sizeReport =
                StateSpaceSizeReport.estimateAndAdvise(instance, searchPlan, control, listener);
        return new EstimateResult(
                sizeReport,
                appliesAdvice && !control.stopped()
                        ? sizeReport.applyBestAdvice(instance, searchPlan, control, listener)
                        : Optional.empty(),
                runSymbolicTrial(sizeReport.baselineEstimate(), control));
    }

    private Optional<SymbolicTrial> runSymbolicTrial(Estimate explicitEstimate, Control control) {
        if (explicitEstimate.complete()
                || control.stopped()
                || explicitEstimate.forecast().flatMap(Forecast::whyEndless).isPresent()) {
            return Optional.empty();
        }
        var shortPlan =
                searchPlan.withMaxTime(
                        Comparators.max(
                                SymbolicTrial.MIN_TRIAL_TIME, searchPlan.maxTime().dividedBy(2)));
        return SymbolicTrial.run(instance, shortPlan, explicitEstimate.census(), control);
    }
}
