package dev.ironwright.invariants.internal.estimate;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.advice.SizeReport;
import dev.ironwright.invariants.estimate.SymbolicTrial;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Optional;

/// A request to estimate the size of a model's state space from a time-limited search.
///
/// @param plan the search settings; without a time limit, the search runs for ten seconds
/// @param apply whether to search again with the best advice that needs no change to the model
public record Estimation(Instance instance, Plan plan, boolean apply) {

    public Estimation {
        if (plan.maxTime().equals(Plan.Limits.NONE.time())) {
            plan = plan.withMaxTime(Duration.ofSeconds(10));
        }
        if (plan.order() == Order.SYMBOLIC) {
            plan = plan.withOrder(Order.BREADTH_FIRST);
        }
    }

    /// The estimated size, and the effect of the advice that was applied, if any.
    ///
    /// @param symbolic a trial that favours symbolic search
    public record Result(
            SizeReport size,
            Optional<SizeReport.Applied> applied,
            Optional<SymbolicTrial> symbolic) {}

    public Result run(Control control, Progress.Listener listener) {
        var size = SizeReport.of(instance, plan, control, listener);
        return new Result(
                size,
                apply && !control.stopped()
                        ? size.apply(instance, plan, control, listener)
                        : Optional.empty(),
                symbolicTrial(size.whole(), control));
    }

    private Optional<SymbolicTrial> symbolicTrial(Estimate explicitEstimate, Control control) {
        if (explicitEstimate.complete()
                || control.stopped()
                || explicitEstimate.forecast().flatMap(Forecast::whyEndless).isPresent()) {
            return Optional.empty();
        }
        var shortPlan =
                plan.withMaxTime(
                        Comparators.max(SymbolicTrial.MIN_TRIAL, plan.maxTime().dividedBy(2)));
        return SymbolicTrial.run(instance, shortPlan, explicitEstimate.census(), control);
    }
}
