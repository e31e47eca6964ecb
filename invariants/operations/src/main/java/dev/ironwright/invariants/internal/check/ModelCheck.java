package dev.ironwright.invariants.internal.check;

import com.google.common.base.Ticker;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.overview.TraceReordering;
import dev.ironwright.protocols.model.Instance;

import java.util.Optional;
import java.util.function.Predicate;

/// A request to explore the reachable states of a model and check its claims. The
/// `liveness` command makes the same request with only the liveness claims selected.
///
/// @param startingTrace a trace whose last state replaces the initial states; excludes liveness
///     claims
/// @param clusterOptions the Spark cluster on which to search; excludes liveness claims
public record ModelCheck(
        Instance instance,
        Plan searchPlan,
        Optional<Trace> startingTrace,
        Optional<ClusterOptions> clusterOptions) {

    public ModelCheck(Instance instance, Plan searchPlan) {
        this(instance, searchPlan, Optional.empty(), Optional.empty());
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
            return random.finding()
                    .filter(_ -> result.report().verdict() instanceof Verdict.HoldsWithin)
                    .map(walks ->
                            startingTrace.isEmpty()
                                    ? TraceReordering.applyTo(instance, walks)
                                    : walks)
                    .map(walks -> RandomSearches.withFinding(result.report(), walks))
                    .map(report -> LivenessReport.withoutLiveness(report, startingTrace, control))
                    .orElse(result);
        }
    }

    public LivenessReport run(Control control, Progress.Listener listener) {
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
