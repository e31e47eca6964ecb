package dev.ironwright.invariants.internal.check;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.cluster.ClusterOptions;
import dev.ironwright.explorer.cluster.ClusterProvider;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.liveness.Liveness;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.model.Instance;

import java.util.Optional;

/// A request to explore the reachable states of a model and check its claims. The
/// `liveness` command makes the same request with only the liveness claims selected.
///
/// @param after a trace whose last state replaces the initial states; excludes liveness claims
/// @param cluster the Spark cluster on which to search; excludes liveness claims
public record ModelCheck(
        Instance instance, Plan plan, Optional<Trace> after, Optional<ClusterOptions> cluster) {

    public ModelCheck(Instance instance, Plan plan) {
        this(instance, plan, Optional.empty(), Optional.empty());
    }

    /// Like [#run], and recommends symbolic search if a limit stops a search that it would help.
    public LivenessReport runAndAdvise(Control control, Progress.Listener listener) {
        var result = run(control, listener);
        return after.isEmpty() && cluster.isEmpty() ? result.withSymbolicTrial(control) : result;
    }

    public LivenessReport run(Control control, Progress.Listener listener) {
        if (after.isPresent()) {
            var report = Checker.checkAfter(after.get(), instance, plan, control, listener);
            return LivenessReport.of(report, after, control);
        }
        if (cluster.isEmpty()) {
            return Liveness.check(instance, plan, control, listener);
        }
        try (var spark = ClusterProvider.find().orElseThrow().connect(cluster.get(), instance)) {
            var report = Checker.checkOn(spark, instance, plan, control, listener);
            // The cluster's size is known only after its executors have registered.
            var reportWithWorkerCount = report.withPlan(report.plan().withWorkers(spark.workers()));
            return LivenessReport.of(reportWithWorkerCount, after, control);
        }
    }
}
