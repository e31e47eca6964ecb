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
import dev.ironwright.explorer.equivalence.SlowPath;
import dev.ironwright.explorer.partialorder.ClaimVisibility;
import dev.ironwright.explorer.partialorder.LocalGraph;
import dev.ironwright.explorer.partialorder.PartialOrderReducer;
import dev.ironwright.explorer.partialorder.PartialOrderReducer.AnalysisLimits;
import dev.ironwright.explorer.partialorder.PartialOrderReducer.DependencyAnalysisException;
import dev.ironwright.explorer.partialorder.PartialOrderSupport;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.tables.Tables;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Decides whether to use partial-order reduction, and runs the search. In automatic mode, a
/// large search is restarted with the reduction if a trial shows that it halves the number of
/// states.
final class PartialOrderStrategy {

    /// The state limit of the unreduced search for a shortest counterexample.
    private static final long MAX_STATES_FOR_SHORTEST_TRACE = 1 << 22;

    /// The state limit of the trial.
    private static final long MAX_TRIAL_STATES = 1 << 18;

    /// The minimum reduction factor that justifies a restart.
    private static final double MIN_REDUCTION_FACTOR = 2;

    private static final PartialOrderUse REDUCED_STATUS =
            new PartialOrderUse(true, "Partial-order reduction pruned redundant interleavings.");

    private static final PartialOrderUse NOTHING_PRUNED_STATUS =
            new PartialOrderUse(false, "Partial-order reduction found no step to prune.");

    private final Tables transitionTables;
    private final Stopwatch stopwatch = Stopwatch.createStarted();
    private SearchContext context;
    private boolean mustRerunWithInterning;
    private Map<String, Trace> goalTraces = Map.of();
    private PartialOrderUse statusFromTrial = PartialOrderUse.NONE;

    PartialOrderStrategy(SearchContext context) {
        transitionTables = context.transitionTables();
        this.context = context;
    }

    Report explore() {
        var plan = context.plan();
        var report = exploreOnce();
        if (!mustRerunWithInterning) {
            return report;
        }
        context = context.withPlan(plan.withOptimizations(Optimizations.TABLES));
        return exploreOnce().withPlan(plan);
    }

    private Report exploreOnce() {
        return switch (context.plan().partialOrder()) {
            case OFF -> exploreUnreduced(context.plan(), PartialOrderUse.NONE);
            case AUTO ->
                    whyReductionUnsupported().isPresent()
                            ? exploreUnreduced(context.plan(), PartialOrderUse.NONE)
                            : exploreAdaptively();
            case ON -> exploreReducedIfSupported();
        };
    }

    private Report exploreReducedIfSupported() {
        var unsupportedReason = whyReductionUnsupported();
        if (unsupportedReason.isEmpty()) {
            try {
                return exploreReduced(context.claimMonitor().visibilityAnalysis().orElseThrow());
            } catch (DependencyAnalysisException e) {
                unsupportedReason = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        return exploreUnreduced(
                context.plan(),
                new PartialOrderUse(false, explainNoReduction(unsupportedReason.get())));
    }

    private static String explainNoReduction(String reason) {
        return "All interleavings are explored, because " + reason + ".";
    }

    private Optional<String> whyReductionUnsupported() {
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
                && PartialOrderSupport.lossCanEndDeadlock(transitionTables.instance())) {
            return Optional.of("the loss of a packet could hide a deadlock");
        }
        return context.claimMonitor().visibilityAnalysis().isEmpty()
                ? Optional.of("the checked property may depend on every step")
                : PartialOrderSupport.whyUnsupported(transitionTables.instance());
    }

    /// Runs the search with partial-order reduction and returns its report. The reduction
    /// depends on the host states and packets known so far, so the search is repeated until it
    /// discovers no new ones. A counterexample from any of these runs is valid.
    private Report exploreReduced(Function<LocalGraph, ClaimVisibility> visibilityAnalysis) {
        var reduction =
                new PartialOrderReducer(
                        transitionTables, AnalysisLimits.DEFAULT, visibilityAnalysis);
        while (true) {
            var reducedReport =
                    runAndReport(
                            newBreadthFirstSearch(
                                    context.plan(),
                                    new StateReduction.ReductionByPartialOrder(
                                            reduction, transitionTables)),
                            REDUCED_STATUS);
            if (!reduction.hasPruned()) {
                return reducedReport.withPartialOrder(NOTHING_PRUNED_STATUS);
            }
            var counterexample = reducedReport.verdict().counterexample();
            if (counterexample.isPresent()) {
                return findShortestCounterexample(counterexample.get(), reducedReport)
                        .orElse(reducedReport);
            }
            boolean stoppedAtLimit = reducedReport.verdict() instanceof Verdict.HoldsWithin;
            if (stoppedAtLimit
                    || reducedReport.verdict() instanceof Verdict.Failed
                    || !reduction.takeGraphGrownFlag()) {
                return reducedReport;
            }
        }
    }

    /// Searches for a shorter counterexample without the reduction, up to a state limit.
    private Optional<Report> findShortestCounterexample(
            Trace counterexample, Report reducedReport) {
        if (context.control().stopped()) {
            return Optional.empty();
        }
        var unreducedPlan =
                context.plan()
                        .withMaxDepth(counterexample.transitions().size() + 2)
                        .withMaxStates(
                                Math.min(
                                        context.plan().maxStates(), MAX_STATES_FOR_SHORTEST_TRACE));
        var unreducedReport = exploreUnreduced(unreducedPlan, PartialOrderUse.NONE);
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

    /// Starts a search without partial-order reduction. Restarts it with the reduction if the
    /// state space turns out to be large and the reduction would shrink it enough.
    private Report exploreAdaptively() {
        var restartableReduction =
                new RestartableReduction(
                        StateReduction.of(context),
                        context.plan().many(),
                        this::isReductionWorthwhile);
        var report =
                runAndReport(
                        SearchAlgorithm.byLevels(
                                withRemainingTime(context.plan()), restartableReduction),
                        PartialOrderUse.NONE);
        return restartableReduction.isRestartRequested()
                ? withCompleteDepth(report.census().depth(), exploreReducedIfSupported())
                : report.withPartialOrder(statusFromTrial);
    }

    /// Returns the report of a search that stopped at a limit, with its verified depth raised
    /// to `completeDepth` if that is greater. An earlier search has already checked all states
    /// up to that depth.
    private static Report withCompleteDepth(int completeDepth, Report incompleteReport) {
        return incompleteReport.verdict()
                                instanceof
                                Verdict.HoldsWithin(var limit, int depth, var unreachedGoals)
                        && depth < completeDepth
                ? incompleteReport.withVerdict(
                        new Verdict.HoldsWithin(limit, completeDepth, unreachedGoals))
                : incompleteReport;
    }

    /// Returns true if partial-order reduction at least halves the number of states in a trial
    /// search.
    ///
    /// @param unreducedStateCounts the state counts of the unreduced search, by depth
    private boolean isReductionWorthwhile(List<Long> unreducedStateCounts) {
        var reduction =
                new PartialOrderReducer(
                        transitionTables,
                        AnalysisLimits.DEFAULT,
                        context.claimMonitor().visibilityAnalysis().orElseThrow());
        var trialReduction =
                new RestartableReduction(
                        new StateReduction.ReductionByPartialOrder(reduction, transitionTables),
                        Long.MAX_VALUE,
                        _ -> false);
        try {
            var _ =
                    runAndReport(
                            newBreadthFirstSearch(
                                    context.plan().withMaxStates(MAX_TRIAL_STATES), trialReduction),
                            PartialOrderUse.NONE);
        } catch (DependencyAnalysisException e) {
            statusFromTrial =
                    new PartialOrderUse(false, explainNoReduction(String.valueOf(e.getMessage())));
            return false;
        }
        int lastCommonLevel =
                Math.min(unreducedStateCounts.size(), trialReduction.cumulativeStateCounts().size())
                        - 1;
        if (lastCommonLevel < 0) {
            return false; // A limit ended the trial among the initial states.
        }
        double reductionFactor =
                unreducedStateCounts.get(lastCommonLevel)
                        / (double) trialReduction.cumulativeStateCounts().get(lastCommonLevel);
        var reason =
                String.format(
                        Locale.ROOT,
                        "partial-order reduction shrinks the state space only by a factor of %.1f",
                        reductionFactor);
        statusFromTrial = new PartialOrderUse(false, explainNoReduction(reason));
        return reductionFactor >= MIN_REDUCTION_FACTOR;
    }

    private Report exploreUnreduced(Plan searchPlan, PartialOrderUse partialOrderUse) {
        return runAndReport(SearchAlgorithm.of(withRemainingTime(searchPlan)), partialOrderUse);
    }

    /// Returns a task that runs a finished search again, this time caching the result of every
    /// action so that the results can be listed. If the finished search already cached every
    /// result, the task does nothing.
    private static Runnable newCachingRerunTask(
            SearchContext context, SearchResult finishedSearch) {
        if (!finishedSearch.bypassedTransitionCache()) {
            return () -> {};
        }
        long stateLimit =
                finishedSearch.stoppedEarly()
                        ? finishedSearch.searchStatistics().distinct()
                        : Long.MAX_VALUE;
        var plan =
                context.plan()
                        .withOptimizations(Optimizations.TABLES)
                        .withMaxStates(stateLimit)
                        .withMaxTime(Plan.Limits.NONE.time());
        var repeatContext =
                new SearchContext(
                        context.transitionTables(),
                        context.claimMonitor(),
                        plan,
                        new Control(),
                        Progress.Listener.SILENT);
        return () -> {
            try (var search = new BreadthFirstSearch(repeatContext)) {
                var _ = search.run();
            }
        };
    }

    private BreadthFirstSearch newBreadthFirstSearch(Plan searchPlan, StateReduction reduction) {
        return new BreadthFirstSearch(withRemainingTime(searchPlan), reduction);
    }

    /// Returns a search context for `searchPlan`, with the time limit reduced by the time that
    /// earlier searches have used.
    private SearchContext withRemainingTime(Plan searchPlan) {
        return context.withPlan(searchPlan.withTimeSpent(stopwatch.elapsed()));
    }

    private boolean isOverdue() {
        return context.control().stopped()
                || stopwatch.elapsed().compareTo(context.plan().maxTime()) > 0;
    }

    /// Runs a search and builds its report.
    Report runAndReport(SearchAlgorithm algorithm, PartialOrderUse partialOrderUse) {
        try (var search = algorithm) {
            // The monitor reports each goal only once, so carry goals over between searches.
            var searchResult = search.run().mergedWithEarlier(goalTraces, 0);
            searchResult.stopSimplifyingIf(this::isOverdue);
            goalTraces = searchResult.goalTraces();
            mustRerunWithInterning |= search.mustRerunWithInterning();
            context.listener().on(new Progress.Began(Progress.Phase.TRACE));
            var verdict = searchResult.verdict();
            List<SlowPath> slowPaths =
                    search instanceof ClusterSearch
                                    || searchResult.searchStatistics().symbolic().isPresent()
                            ? List.of()
                            : new SlowPathFinder(context, partialOrderUse.reduced())
                                    .find(verdict, searchResult.searchStatistics().distinct());
            return new Report(
                    transitionTables.instance(),
                    context.plan(),
                    verdict,
                    searchResult.searchStatistics(),
                    new Report.Reached(
                            searchResult.coverage(),
                            goalTraces,
                            searchResult.reachedActionResults(
                                    newCachingRerunTask(context, searchResult), slowPaths),
                            searchResult.reachedCrashes()),
                    new Report.Manner(
                            search.symmetryUse(), partialOrderUse, searchResult.remarks(verdict)));
        }
    }
}
