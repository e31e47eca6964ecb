package dev.ironwright.invariants;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/// The growth of the state space as one numeric bound of the model increases.
///
/// @param bound the name of the bound
/// @param value its current value
/// @param to the largest value that was explored exhaustively, or [#value] if there is none
/// @param factor the ratio of the state counts at `to` and `to - 1`; empty if unknown
/// @param states the extrapolated state count at `value`, if that search was incomplete
public record Growth(
        String bound, long value, long to, OptionalDouble factor, OptionalDouble states) {

    /// The maximum amount by which a bound is lowered to obtain a complete search.
    private static final int MAX_BOUND_DECREASE = 6;

    /// Measures the growth for every numeric bound greater than 1. Each search gets a fifth of
    /// the plan's time limit, and all searches together get about twice that limit.
    ///
    /// @param currentEstimate the estimate for the current bounds
    public static List<Growth> all(
            Instance instance,
            Estimate currentEstimate,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var shortPlan = plan.withMaxTime(plan.maxTime().dividedBy(5));
        long deadlineNanos = System.nanoTime() + 2 * plan.maxTime().toNanos();
        var boundGrowths = new ArrayList<Growth>();
        instance.model()
                .bounds()
                .values(instance.bounds())
                .forEach((boundName, boundValue) -> {
                    if (boundValue instanceof Number number && number.longValue() > 1) {
                        boundGrowths.add(
                                of(
                                        boundName,
                                        number.longValue(),
                                        currentEstimate,
                                        otherValue ->
                                                estimateWithBound(
                                                        instance,
                                                        boundName,
                                                        otherValue,
                                                        shortPlan,
                                                        control,
                                                        listener),
                                        () ->
                                                control.stopped()
                                                        || System.nanoTime() - deadlineNanos > 0));
                    }
                });
        return boundGrowths;
    }

    /// Estimates the state space with one bound changed. Returns empty if the value is
    /// invalid or leaves no initial state.
    private static Optional<Estimate> estimateWithBound(
            Instance instance,
            String boundName,
            long boundValue,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        try {
            var changedInstance = instance.with(boundName, String.valueOf(boundValue));
            return Optional.of(Estimate.of(changedInstance, plan, control, listener));
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty();
        }
    }

    /// Measures the growth for one bound, lowering it until the searches are exhaustive.
    ///
    /// @param currentEstimate the estimate for the current value
    /// @param estimateForValue computes the estimate for another value; empty if the value is
    ///     invalid
    /// @param isOutOfTime returns true when the time budget is exhausted
    public static Growth of(
            String boundName,
            long boundValue,
            Estimate currentEstimate,
            LongFunction<Optional<Estimate>> estimateForValue,
            BooleanSupplier isOutOfTime) {
        var exactStateCounts = new ArrayList<Double>();
        long largestCompleteValue = boundValue;
        for (long candidateValue = boundValue;
                candidateValue >= 1 && exactStateCounts.size() < 3;
                candidateValue--) {
            var candidateEstimate =
                    candidateValue == boundValue
                            ? Optional.of(currentEstimate)
                            : estimateForValue.apply(candidateValue);
            if (candidateEstimate.filter(Estimate::complete).isPresent()) {
                largestCompleteValue =
                        exactStateCounts.isEmpty() ? candidateValue : largestCompleteValue;
                exactStateCounts.add(candidateEstimate.get().states());
            } else if (!exactStateCounts.isEmpty()
                    || boundValue - candidateValue == MAX_BOUND_DECREASE
                    || isOutOfTime.getAsBoolean()) {
                break;
            }
        }
        if (exactStateCounts.size() < 2) {
            return new Growth(
                    boundName,
                    boundValue,
                    boundValue,
                    OptionalDouble.empty(),
                    OptionalDouble.empty());
        }
        double growthFactor = exactStateCounts.get(0) / exactStateCounts.get(1);
        return new Growth(
                boundName,
                boundValue,
                largestCompleteValue,
                OptionalDouble.of(growthFactor),
                largestCompleteValue == boundValue
                        ? OptionalDouble.empty()
                        : extrapolateStateCount(
                                exactStateCounts,
                                boundValue - largestCompleteValue,
                                currentEstimate.census().distinct()));
    }

    /// Predicts the number of states after a model parameter is raised by `boundIncrease`.
    /// Fits a parabola to the logarithms of the last three state counts. Returns empty if
    /// there are fewer than three counts, or if the prediction is below `visitedStateCount`.
    private static OptionalDouble extrapolateStateCount(
            List<Double> latestStateCounts, long boundIncrease, long visitedStateCount) {
        if (latestStateCounts.size() < 3) {
            return OptionalDouble.empty();
        }
        double growthFactor = latestStateCounts.get(0) / latestStateCounts.get(1);
        double factorGrowth = growthFactor / (latestStateCounts.get(1) / latestStateCounts.get(2));
        double predictedStateCount = latestStateCounts.get(0);
        for (long i = 0; i < boundIncrease; i++) {
            growthFactor *= factorGrowth;
            predictedStateCount *= growthFactor;
        }
        return predictedStateCount < visitedStateCount
                ? OptionalDouble.empty()
                : OptionalDouble.of(predictedStateCount);
    }
}
