package dev.ironwright.invariants.advice;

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
/// @param whole the estimate for the unchanged model
/// @param growths the growth factor of each bound
/// @param advice the suggestions, most effective first
/// @param obstacles one sentence for each reduction that cannot be applied
/// @param explored the state counts of the unchanged model
public record SizeReport(
        Estimate whole,
        List<Growth> growths,
        List<Advice> advice,
        List<String> obstacles,
        StateCount explored) {

    public SizeReport {
        growths = List.copyOf(growths);
        advice = List.copyOf(advice);
        obstacles = List.copyOf(obstacles);
    }

    /// The result of searching again with a suggested reduction applied.
    ///
    /// @param passed more effective suggestions that were skipped because they require editing
    ///   the model
    /// @param after the state counts with the suggestion, under the same time limit
    public record Applied(Advice advice, List<Advice> passed, StateCount after) {

        public Applied {
            passed = List.copyOf(passed);
        }
    }

    /// Estimates the size within the plan's time limit. Searches with smaller bounds take up
    /// to twice that time, and trials of the suggestions the same time again.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when there is no initial state
    @CheckReturnValue
    public static SizeReport of(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        var levels = new LevelTotals(listener);
        var estimate = Estimate.of(instance, plan, control, levels);
        var growths = Growth.all(instance, estimate, plan, control, listener);
        var explored = StateCount.of(estimate, levels.all()).withExtrapolatedTotal(growths);
        var baselineReport = new SizeReport(estimate, growths, List.of(), List.of(), explored);
        var advisor = new Advisor(instance, plan, control, listener, baselineReport);
        var advice = advisor.advise();
        return new SizeReport(estimate, growths, advice, advisor.obstacles(), explored);
    }

    /// Applies the best advice that needs no change to the model, if there is any.
    public Optional<Applied> apply(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        for (int i = 0; i < advice.size(); i++) {
            var best = advice.get(i);
            if (best.change().isPresent()) {
                var after = StateCount.with(best.change().get(), instance, plan, control, listener);
                return Optional.of(new Applied(best, advice.subList(0, i), after));
            }
        }
        return Optional.empty();
    }
}
