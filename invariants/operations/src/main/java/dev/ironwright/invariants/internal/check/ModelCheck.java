package dev.ironwright.invariants.internal.check;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.model.Instance;

import java.util.Optional;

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

    /// Like [#run], and recommends symbolic search if a limit stops a search that it would help.
    public LivenessReport runAndAdvise(Control control, Progress.Listener listener) {
        var result = run(control, listener);
        return startingTrace.isEmpty() && clusterOptions.isEmpty()
                ? result.withSymbolicTrial(control)
                : result;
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
