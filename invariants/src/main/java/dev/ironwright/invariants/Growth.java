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
    private static final int MAX_REDUCTION = 6;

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
        long deadline = System.nanoTime() + 2 * plan.maxTime().toNanos();
        var growths = new ArrayList<Growth>();
        instance.model()
                .bounds()
                .values(instance.bounds())
                .forEach((name, value) -> {
                    if (value instanceof Number number && number.longValue() > 1) {
                        growths.add(
                                of(
                                        name,
                                        number.longValue(),
                                        currentEstimate,
                                        otherValue ->
                                                estimate(
                                                        instance,
                                                        name,
                                                        otherValue,
                                                        shortPlan,
                                                        control,
                                                        listener),
                                        () ->
                                                control.stopped()
                                                        || System.nanoTime() - deadline > 0));
                    }
                });
        return growths;
    }

    /// Estimates the state space with one bound changed. Returns empty if the value is
    /// invalid or leaves no initial state.
    private static Optional<Estimate> estimate(
            Instance instance,
            String bound,
            long value,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        try {
            var changedInstance = instance.with(bound, String.valueOf(value));
            return Optional.of(Estimate.of(changedInstance, plan, control, listener));
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty();
        }
    }

    /// Measures the growth for one bound, lowering it until the searches are exhaustive.
    ///
    /// @param currentEstimate the estimate for the current value
    /// @param estimateWith computes the estimate for another value; empty if the value is invalid
    /// @param isOutOfTime returns true when the time budget is exhausted
    public static Growth of(
            String bound,
            long value,
            Estimate currentEstimate,
            LongFunction<Optional<Estimate>> estimateWith,
            BooleanSupplier isOutOfTime) {
        var exactCounts = new ArrayList<Double>();
        long to = value;
        for (long candidate = value; candidate >= 1 && exactCounts.size() < 3; candidate--) {
            var candidateEstimate =
                    candidate == value
                            ? Optional.of(currentEstimate)
                            : estimateWith.apply(candidate);
            if (candidateEstimate.filter(Estimate::complete).isPresent()) {
                to = exactCounts.isEmpty() ? candidate : to;
                exactCounts.add(candidateEstimate.get().states());
            } else if (!exactCounts.isEmpty()
                    || value - candidate == MAX_REDUCTION
                    || isOutOfTime.getAsBoolean()) {
                break;
            }
        }
        if (exactCounts.size() < 2) {
            return new Growth(bound, value, value, OptionalDouble.empty(), OptionalDouble.empty());
        }
        double factor = exactCounts.get(0) / exactCounts.get(1);
        return new Growth(
                bound,
                value,
                to,
                OptionalDouble.of(factor),
                to == value
                        ? OptionalDouble.empty()
                        : extrapolate(
                                exactCounts, value - to, currentEstimate.census().distinct()));
    }

    /// Predicts the state count for a larger bound from the counts for three smaller ones, by
    /// fitting a parabola to their logarithms. Returns empty if there are fewer than three
    /// counts, or if the prediction is less than the number of states already visited.
    private static OptionalDouble extrapolate(
            List<Double> latestCounts, long boundIncrease, long visitedStates) {
        if (latestCounts.size() < 3) {
            return OptionalDouble.empty();
        }
        double factor = latestCounts.get(0) / latestCounts.get(1);
        double acceleration = factor / (latestCounts.get(1) / latestCounts.get(2));
        double states = latestCounts.get(0);
        for (long i = 0; i < boundIncrease; i++) {
            factor *= acceleration;
            states *= factor;
        }
        return states < visitedStates ? OptionalDouble.empty() : OptionalDouble.of(states);
    }
}
