package dev.ironwright.reports.advice;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.estimate.SymbolicTrial;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.options.CommandLineBuilder;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;

/// Formats suggestions for reducing the state space, for both the terminal and the workbench.
public final class AdviceText {

    private AdviceText() {}

    /// Formats a gain, such as `28 times fewer states, measured`.
    public static String describeGain(ReductionAdvice.ReductionGain gain) {
        if (Double.isInfinite(gain.factor())) {
            return "it grows without bound";
        }
        return gain.isMeasured()
                ? formatFactor(gain.factor()) + " times fewer states, measured"
                : "about " + formatFactor(gain.factor()) + " times fewer states, estimated";
    }

    /// Recommends symbolic search, with the measurements of its trial.
    public static String recommendSymbolicSearch(SymbolicTrial trial) {
        var searchCounts = trial.statistics();
        var stateCountText = TextFormat.formatCount(searchCounts.states(), "state");
        return "Try --search symbolic%s. In a trial, it %s in %s%s."
                .formatted(
                        trial.omitsLiveness() ? " for all but the liveness claims" : "",
                        trial.isConclusive()
                                ? "reached a verdict with " + stateCountText
                                : "checked " + stateCountText,
                        TextFormat.formatDuration(searchCounts.elapsed()),
                        trial.isConclusive()
                                ? ""
                                : ", and stored them in "
                                        + TextFormat.formatCount(
                                                searchCounts.symbolic().orElseThrow().nodes(),
                                                "diagram node"));
    }

    /// Recommends symbolic search after a check, and also host sets if the check's options allow
    /// them but kept it from trying them.
    public static String recommendSearchOfSets(SymbolicTrial trial, Plan plan) {
        boolean hasSkippedHostSets =
                plan.order() == Order.BREADTH_FIRST && plan.allowsSets() && !plan.selectsSets();
        return recommendSymbolicSearch(trial)
                + (hasSkippedHostSets
                        ? " Also try --search host-sets, which these options do not select."
                        : "");
    }

    /// Formats a factor with one decimal below 10, as an integer below 1,000, and with two
    /// significant digits above.
    private static String formatFactor(double factor) {
        return factor < 10
                ? String.format(Locale.ROOT, "%.1f", factor)
                : TextFormat.formatCount(
                        factor < 1000
                                ? Math.round(factor)
                                : new BigDecimal(factor).round(new MathContext(2)).longValue());
    }

    /// Describes how to apply advice, such as `write .symmetric(Acceptor.class) in the setup,
    /// and check with --symmetry on`.
    public static String describeHowToApply(ReductionAdvice advice) {
        var instructions = new ArrayList<String>();
        advice.codeToAdd()
                .map(it -> it.startsWith(".") ? it + " in the setup" : it)
                .ifPresent(it -> instructions.add("write " + it));
        advice.searchOverride()
                .map(it ->
                        commandLineOptions(it.boundSettings(), it.commandLineOptions())
                                + (reducesCoverage(it) ? " (covers fewer behaviours)" : ""))
                .ifPresent(it -> instructions.add("check with " + it));
        return String.join(", and ", instructions);
    }

    /// Returns whether a suggested change makes the search cover fewer behaviours. Lowering a
    /// bound does; symmetry and partial-order reduction do not.
    private static boolean reducesCoverage(SearchOverride override) {
        return override instanceof SearchOverride.BoundOverride;
    }

    private static String commandLineOptions(
            Map<String, String> settings, Map<String, String> options) {
        var command = new CommandLineBuilder("").addBoundSettings(settings).addOptions(options);
        return Shell.current().join(command.arguments());
    }

    /// Describes a state count, such as `988,874 states in 10.0 s, of an estimated 11.00 M`.
    public static String describeStateCount(StateCount stateCount) {
        var stateCountText = TextFormat.formatCount(stateCount.census().distinct(), "state");
        var elapsedText = TextFormat.formatDuration(stateCount.census().elapsed());
        if (stateCount.isComplete()) {
            return "%s (complete) in %s".formatted(stateCountText, elapsedText);
        }
        return Double.isInfinite(stateCount.estimatedTotal())
                ? "%s in %s, total unknown".formatted(stateCountText, elapsedText)
                : "%s in %s, of an estimated %s"
                        .formatted(
                                stateCountText,
                                elapsedText,
                                TextFormat.formatCompact(stateCount.estimatedTotal()));
    }
}
