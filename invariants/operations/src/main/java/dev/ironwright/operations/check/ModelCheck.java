package dev.ironwright.operations.check;

import com.google.common.base.Ticker;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.PartialGraphSearch;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.overview.TraceReordering;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A request to explore the reachable states of a model and check its claims. The
/// `liveness` command makes the same request with only the liveness claims selected.
///
/// @param startingTrace a trace whose last state replaces the initial states
/// @param clusterOptions the Spark cluster on which to search; excludes liveness claims
/// @param checksLiveness whether liveness claims are checked; false by default after a trace
/// @param seed the seed of the random search
/// @param suspicionListener receives the first suspected stall of each claim, on another thread
public record ModelCheck(
        Instance instance,
        Plan searchPlan,
        Optional<Trace> startingTrace,
        Optional<ClusterOptions> clusterOptions,
        boolean checksLiveness,
        long seed,
        Consumer<Stall> suspicionListener) {

    public ModelCheck(
            Instance instance,
            Plan searchPlan,
            Optional<Trace> startingTrace,
            Optional<ClusterOptions> clusterOptions) {
        this(
                instance,
                searchPlan,
                startingTrace,
                clusterOptions,
                startingTrace.isEmpty(),
                0,
                _ -> {});
    }

    public ModelCheck(Instance instance, Plan searchPlan) {
        this(instance, searchPlan, Optional.empty(), Optional.empty());
    }

    /// Returns whether [#runAndAdvise] adds a random search once the check takes long enough.
    public boolean allowsRandomSearch() {
        return clusterOptions.isEmpty() && new RandomSearchShare(searchPlan, false).isAllowed();
    }

    public ModelCheck withSeed(long newSeed) {
        return new ModelCheck(
                instance,
                searchPlan,
                startingTrace,
                clusterOptions,
                checksLiveness,
                newSeed,
                suspicionListener);
    }

    /// Returns a check that decides liveness claims for the behaviours that extend its trace.
    public ModelCheck withLivenessAfterTrace() {
        return new ModelCheck(
                instance, searchPlan, startingTrace, clusterOptions, true, seed, suspicionListener);
    }

    public ModelCheck withSuspicionListener(Consumer<Stall> listener) {
        return new ModelCheck(
                instance,
                searchPlan,
                startingTrace,
                clusterOptions,
                checksLiveness,
                seed,
                listener);
    }

    /// Like [#run], for a user who waits for the result. A long search shares its time with a random
    /// search, and symbolic search is recommended if a limit stops a search that it would help.
    public LivenessReport runAndAdvise(Control control, Progress.Listener listener) {
        return runAndAdvise(control, listener, _ -> true);
    }

    /// Like the other overload, but only a wanted finding of the random search ends the check.
    public LivenessReport runAndAdvise(
            Control control, Progress.Listener listener, Predicate<Verdict> isWanted) {
        if (clusterOptions.isPresent()) {
            return run(control, listener);
        }
        var result = runWithRandomSearch(control, listener, isWanted, Ticker.systemTicker());
        return startingTrace.isEmpty() ? result.withSymbolicTrial(control) : result;
    }

    LivenessReport runWithRandomSearch(
            Control control,
            Progress.Listener listener,
            Predicate<Verdict> isWanted,
            Ticker ticker) {
        var mainControl = new Control(control);
        try (var random = new BackgroundRandomSearch(this, isWanted, mainControl, ticker)) {
            var result =
                    run(
                            mainControl,
                            progress -> {
                                random.on(progress);
                                listener.on(progress);
                            });
            if (result.report().verdict() instanceof Verdict.HoldsWithin stop) {
                if (stop.limit() == Verdict.Limit.CONSTRAINT) {
                    random.searchBeyondBounds(result.report().census().elapsed());
                }
                var finding = random.finding();
                if (finding.isPresent()) {
                    result = withFinding(result.report(), finding.get(), control);
                } else if (checksLiveness) {
                    result = PartialGraphSearch.apply(result, startingTrace, control);
                }
            }
            return result.withStalls(random.stalls(result.report().verdict()))
                    .withRandomSearch(random.summary());
        }
    }

    private LivenessReport withFinding(Report stopped, WalkReport walks, Control control) {
        var ordered = startingTrace.isEmpty() ? TraceReordering.applyTo(instance, walks) : walks;
        var report = RandomSearches.withFinding(stopped, ordered);
        return report.verdict() instanceof Verdict.NotLive lasso
                ? LivenessReport.ofLasso(report, lasso)
                : LivenessReport.withoutLiveness(report, startingTrace, control);
    }

    public LivenessReport run(Control control, Progress.Listener listener) {
        if (startingTrace.isPresent() && checksLiveness) {
            return LivenessChecker.checkAfter(
                    startingTrace.get(), instance, searchPlan, control, listener);
        }
        if (startingTrace.isPresent()) {
            var report =
                    Checker.checkAfter(
                            startingTrace.get(), instance, searchPlan, control, listener);
            return LivenessReport.withoutLiveness(report, startingTrace, control);
        }
        if (clusterOptions.isEmpty()) {
            return LivenessChecker.check(instance, searchPlan, control, listener);
        }
        try (var sparkCluster =
                ClusterProvider.findProvider()
                        .orElseThrow()
                        .connect(clusterOptions.get(), instance)) {
            var report = Checker.checkOn(sparkCluster, instance, searchPlan, control, listener);
            // The cluster's size is known only after its executors have registered.
            var reportWithWorkerCount =
                    report.withPlan(report.plan().withWorkers(sparkCluster.workers()));
            return LivenessReport.withoutLiveness(reportWithWorkerCount, startingTrace, control);
        }
    }
}
