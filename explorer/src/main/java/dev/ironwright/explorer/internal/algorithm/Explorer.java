package dev.ironwright.explorer.internal.algorithm;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.tables.Tables;

/// The entry point for exhaustive state-space search, in one process or on a cluster.
public final class Explorer {

    private Explorer() {}

    /// Explores the reachable states until none is left, a violation is found or a limit is
    /// reached.
    ///
    /// Model code runs on worker threads. An error in it yields `Verdict.Failed`, not an
    /// exception.
    ///
    /// @param transitionTables the transition tables, shared with the monitor
    /// @param listener receives progress reports on the calling thread
    @CheckReturnValue
    public static Report explore(
            Tables transitionTables,
            Monitor claimMonitor,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        return explore(new SearchContext(transitionTables, claimMonitor, plan, control, listener));
    }

    /// Explores the reachable states with the inputs of a context.
    @CheckReturnValue
    public static Report explore(SearchContext context) {
        var plan = context.plan();
        // Monitors that observe single states, such as that of an estimate, need an explicit
        // search.
        boolean fallBackToExplicit =
                plan.order() == Order.SYMBOLIC && !context.claimMonitor().supportsQueries();
        var effectivePlan = fallBackToExplicit ? plan.withOrder(Order.BREADTH_FIRST) : plan;
        var report = new PartialOrderStrategy(context.withPlan(effectivePlan)).explore();
        context.listener().on(new Progress.Ended(report));
        return report;
    }

    /// Like [#explore], but runs on a cluster, without symmetry or partial-order reduction.
    ///
    /// Levels are written to the plan's checkpoint folder, which all processes must be able to
    /// access, or else to a local temporary folder.
    @CheckReturnValue
    public static Report exploreOnCluster(
            Cluster cluster,
            Tables transitionTables,
            Monitor claimMonitor,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var context = new SearchContext(transitionTables, claimMonitor, plan, control, listener);
        var search = new ClusterSearch(context, cluster);
        var report = new PartialOrderStrategy(context).runAndReport(search, PartialOrderUse.NONE);
        listener.on(new Progress.Ended(report));
        return report;
    }
}
