package dev.ironwright.explorer.internal.algorithm;

import com.google.common.base.Stopwatch;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;
import dev.ironwright.explorer.partialorder.PartialOrderSupport;
import dev.ironwright.explorer.partialorder.Reduction;
import dev.ironwright.explorer.partialorder.Reduction.Effort;
import dev.ironwright.explorer.partialorder.Reduction.LearningException;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Decides whether to use partial-order reduction, and runs the search. In automatic mode, a
/// large search is restarted with the reduction if a trial shows that it halves the number of
/// states.
final class PartialOrderStrategy {

    /// The state limit of the unreduced search for a shortest counterexample.
    private static final long MAX_SHORTENING_STATES = 1 << 22;

    /// The state limit of the trial.
    private static final long MAX_TRIAL_STATES = 1 << 18;

    /// The minimum reduction factor that justifies a restart.
    private static final double MIN_GAIN = 2;

    private static final PartialOrderUse REDUCED =
            new PartialOrderUse(true, "Partial-order reduction pruned redundant interleavings.");

    private static final PartialOrderUse NOTHING_PRUNED =
            new PartialOrderUse(false, "Partial-order reduction found no step to prune.");

    private final Tables tables;
    private final Stopwatch stopwatch = Stopwatch.createStarted();
    private SearchContext context;
    private boolean needsTables;
    private Map<String, Trace> goals = Map.of();
    private PartialOrderUse trialResult = PartialOrderUse.NONE;

    PartialOrderStrategy(SearchContext context) {
        tables = context.tables();
        this.context = context;
    }

    Report explore() {
        var plan = context.plan();
        var report = exploreOnce();
        if (!needsTables) {
            return report;
        }
        context = context.withPlan(plan.withOptimizations(Optimizations.TABLES));
        return exploreOnce().withPlan(plan);
    }

    private Report exploreOnce() {
        return switch (context.plan().partialOrder()) {
            case OFF -> unreduced(context.plan(), PartialOrderUse.NONE);
            case AUTO ->
                    obstacle().isPresent()
                            ? unreduced(context.plan(), PartialOrderUse.NONE)
                            : auto();
            case ON -> reduced();
        };
    }

    private Report reduced() {
        var reason = obstacle();
        if (reason.isEmpty()) {
            try {
                return reduced(context.monitor().visibilityAnalysis().orElseThrow());
            } catch (LearningException e) {
                reason = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        return unreduced(context.plan(), new PartialOrderUse(false, asSentence(reason.get())));
    }

    private static String asSentence(String reason) {
        return "All interleavings are explored, because " + reason + ".";
    }

    private Optional<String> obstacle() {
        if (context.plan().maxDepth() < Integer.MAX_VALUE) {
            return Optional.of("partial-order reduction does not preserve depth limits");
        }
        if (context.plan().keepsGoing()) {
            return Optional.of("partial-order reduction does not support --keep-going");
        }
        if (context.plan().storage().identity() == Storage.Identity.EXACT) {
            return Optional.of("partial-order reduction does not support exact state comparison");
        }
        if (context.plan().storage().checkpoints().isPresent()) {
            return Optional.of("partial-order reduction does not support checkpoints");
        }
        if (context.plan().order() != Order.BREADTH_FIRST) {
            return Optional.of("the search is not breadth-first");
        }
        if (context.plan().symmetry() == Plan.Symmetry.ON) {
            return Optional.of("symmetry reduction is on");
        }
        if (context.plan().deadlock()
                && PartialOrderSupport.lossCanEndDeadlock(tables.instance())) {
            return Optional.of("the loss of a packet could hide a deadlock");
        }
        return context.monitor().visibilityAnalysis().isEmpty()
                ? Optional.of("the checked property may depend on every step")
                : PartialOrderSupport.obstacle(tables.instance());
    }

    /// Runs the search with partial-order reduction, and repeats it until it discovers no new
    /// host state or packet. A counterexample from any iteration is valid.
    private Report reduced(Function<LocalGraph, ClaimVisibility> visibilityAnalysis) {
        var reduction = new Reduction(tables, Effort.DEFAULT, visibilityAnalysis);
        while (true) {
            var reducedReport =
                    run(
                            breadthFirst(
                                    context.plan(),
                                    new StateReduction.ByPartialOrder(reduction, tables)),
                            REDUCED);
            if (!reduction.used()) {
                return reducedReport.withPartialOrder(NOTHING_PRUNED);
            }
            var trace = reducedReport.verdict().counterexample();
            if (trace.isPresent()) {
                return shortest(trace.get(), reducedReport).orElse(reducedReport);
            }
            boolean stoppedAtLimit = reducedReport.verdict() instanceof Verdict.HoldsWithin;
            if (stoppedAtLimit
                    || reducedReport.verdict() instanceof Verdict.Failed
                    || !reduction.hasGrown()) {
                return reducedReport;
            }
        }
    }

    /// Searches for a shorter counterexample without the reduction, up to a state limit.
    private Optional<Report> shortest(Trace trace, Report reducedReport) {
        if (context.control().stopped()) {
            return Optional.empty();
        }
        var unreducedPlan =
                context.plan()
                        .withMaxDepth(trace.transitions().size() + 2)
                        .withMaxStates(Math.min(context.plan().maxStates(), MAX_SHORTENING_STATES));
        var unreducedReport = unreduced(unreducedPlan, PartialOrderUse.NONE);
        if (unreducedReport.verdict() instanceof Verdict.HoldsWithin) {
            return Optional.of(
                    reducedReport.withPartialOrder(
                            new PartialOrderUse(
                                    true,
                                    "Partial-order reduction pruned redundant"
                                            + " interleavings; there may be a shorter trace.")));
        }
        return Optional.of(
                unreducedReport.withPartialOrder(
                        new PartialOrderUse(
                                false,
                                "Partial-order reduction found a counterexample, and"
                                        + " an unreduced search then found the shortest one.")));
    }

    /// Starts without the reduction, and restarts with it if the search is large and would
    /// benefit.
    private Report auto() {
        var restartable =
                new RestartableReduction(
                        StateReduction.of(context), context.plan().many(), this::isWorthwhile);
        var report = run(breadthFirst(context.plan(), restartable), PartialOrderUse.NONE);
        return restartable.restartRequested()
                ? withCompleteDepth(report.census().depth(), reduced())
                : report.withPartialOrder(trialResult);
    }

    /// Returns the report of a search that stopped at a limit, with its verified depth raised
    /// to `completeDepth` if that is greater. An earlier search has already checked all states
    /// up to that depth.
    private static Report withCompleteDepth(int completeDepth, Report incompleteReport) {
        return incompleteReport.verdict()
                                instanceof Verdict.HoldsWithin(var limit, int depth, var unreached)
                        && depth < completeDepth
                ? incompleteReport.withVerdict(
                        new Verdict.HoldsWithin(limit, completeDepth, unreached))
                : incompleteReport;
    }

    /// Returns true if partial-order reduction at least halves the number of states in a trial
    /// search.
    ///
    /// @param counts the state counts of the unreduced search, by depth
    private boolean isWorthwhile(List<Long> counts) {
        var reduction =
                new Reduction(
                        tables,
                        Effort.DEFAULT,
                        context.monitor().visibilityAnalysis().orElseThrow());
        var trial =
                new RestartableReduction(
                        new StateReduction.ByPartialOrder(reduction, tables),
                        Long.MAX_VALUE,
                        _ -> false);
        try {
            var _ =
                    run(
                            breadthFirst(context.plan().withMaxStates(MAX_TRIAL_STATES), trial),
                            PartialOrderUse.NONE);
        } catch (LearningException e) {
            trialResult = new PartialOrderUse(false, asSentence(String.valueOf(e.getMessage())));
            return false;
        }
        int level = Math.min(counts.size(), trial.counts().size()) - 1;
        if (level < 0) {
            return false; // A limit ended the trial among the initial states.
        }
        double factor = counts.get(level) / (double) trial.counts().get(level);
        var reason =
                "partial-order reduction shrinks the state space only by a factor of %.1f"
                        .formatted(factor);
        trialResult = new PartialOrderUse(false, asSentence(reason));
        return factor >= MIN_GAIN;
    }

    private Report unreduced(Plan searchPlan, PartialOrderUse partialOrderUse) {
        return run(SearchAlgorithm.of(withRemainingTime(searchPlan)), partialOrderUse);
    }

    /// Returns a task that repeats a finished search with every action result cached, so that
    /// all results can be listed afterwards. The task does nothing if the finished search
    /// never bypassed the cache.
    private static Runnable repetition(SearchContext context, Exploration finishedSearch) {
        if (!finishedSearch.usedDirect()) {
            return () -> {};
        }
        long states =
                finishedSearch.stoppedEarly() ? finishedSearch.census().distinct() : Long.MAX_VALUE;
        var plan =
                context.plan()
                        .withOptimizations(Optimizations.TABLES)
                        .withMaxStates(states)
                        .withMaxTime(Plan.Limits.NONE.time());
        var repeatContext =
                new SearchContext(
                        context.tables(),
                        context.monitor(),
                        plan,
                        new Control(),
                        Progress.Listener.SILENT);
        return () -> {
            try (var search = new BreadthFirst(repeatContext)) {
                var _ = search.run();
            }
        };
    }

    private BreadthFirst breadthFirst(Plan searchPlan, StateReduction reduction) {
        return new BreadthFirst(withRemainingTime(searchPlan), reduction);
    }

    /// Returns the context of one of the searches, which share the time limit.
    private SearchContext withRemainingTime(Plan searchPlan) {
        return context.withPlan(searchPlan.withTimeSpent(stopwatch.elapsed()));
    }

    private boolean isOverdue() {
        return context.control().stopped()
                || stopwatch.elapsed().compareTo(context.plan().maxTime()) > 0;
    }

    /// Runs a search and builds its report.
    Report run(SearchAlgorithm algorithm, PartialOrderUse partialOrderUse) {
        try (var search = algorithm) {
            // The monitor reports each goal only once, so carry goals over between searches.
            var exploration = search.run().after(goals, 0);
            exploration.stopSimplifyingIf(this::isOverdue);
            goals = exploration.goals();
            needsTables |= search.needsTables();
            context.listener().on(new Progress.Began(Progress.Phase.TRACE));
            var verdict = exploration.verdict();
            return new Report(
                    tables.instance(),
                    context.plan(),
                    verdict,
                    exploration.census(),
                    new Report.Reached(
                            exploration.coverage(),
                            goals,
                            exploration.cells(repetition(context, exploration)),
                            exploration.crashes()),
                    new Report.Manner(
                            search.symmetry(), partialOrderUse, exploration.remarks(verdict)));
        }
    }
}
