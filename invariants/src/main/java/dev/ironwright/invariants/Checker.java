package dev.ironwright.invariants;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.search.StateObserver;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.function.BiFunction;

/// The entry point of the model checker: explores the reachable states of a protocol and checks
/// its claims (invariants, refinements and reachability goals). It does not check liveness claims;
/// [Report#uncheckedClaims] names them.
///
/// ```java
/// Instance instance = Model.of(Ticket.class).within(new Ticket.Bounds(3));
/// Report report = Checker.check(instance, Plan.DEFAULT, new Control(), _ -> {});
/// boolean holds = report.verdict() instanceof Verdict.Holds && report.uncheckedClaims().isEmpty();
/// ```
public final class Checker {

    private Checker() {}

    /// Explores all reachable states, stopping early at a violation or at a limit of the plan.
    /// Blocks until the search ends.
    ///
    /// A model error detected during the search is returned as a verdict. One detected before
    /// the search, such as a parameter without a domain, is thrown.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is malformed
    @CheckReturnValue
    public static Report check(
            Instance instance, Plan searchPlan, Control control, Progress.Listener listener) {
        return checkObserved(instance, searchPlan, control, listener, (_, _) -> StateObserver.NONE);
    }

    /// Runs [#check], and reports the states that it finds to an observer.
    ///
    /// @param observerFactory returns the observer for each of the check's searches, given that
    ///   search's tables and plan
    @CheckReturnValue
    public static Report checkObserved(
            Instance instance,
            Plan searchPlan,
            Control control,
            Progress.Listener listener,
            BiFunction<Tables, Plan, StateObserver> observerFactory) {
        var search = new SymmetryStrategy(instance, searchPlan, control, listener, observerFactory);
        return withUncheckedClaims(search.check(), instance);
    }

    /// Explores all states reachable from the end of `prefixTrace`. Every reported trace has that
    /// execution as its prefix.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is malformed
    @CheckReturnValue
    public static Report checkAfter(
            Trace prefixTrace,
            Instance instance,
            Plan searchPlan,
            Control control,
            Progress.Listener listener) {
        var transitionTables = Tables.after(instance, prefixTrace, searchPlan.optimizations());
        var report =
                Explorer.explore(
                        transitionTables,
                        new ClaimMonitor(transitionTables),
                        searchPlan,
                        control,
                        listener);
        return withUncheckedClaims(report, instance);
    }

    /// Runs [#check] as a distributed search, without state-space reductions.
    ///
    /// Search levels are written to the plan's checkpoint directory, which all processes of the
    /// cluster must share. If the plan has none, a local temporary directory is used.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a claim is malformed
    @CheckReturnValue
    public static Report checkOn(
            Cluster cluster,
            Instance instance,
            Plan searchPlan,
            Control control,
            Progress.Listener listener) {
        var transitionTables = new Tables(instance);
        var report =
                Explorer.exploreOnCluster(
                        cluster,
                        transitionTables,
                        new ClaimMonitor(transitionTables),
                        searchPlan,
                        control,
                        listener);
        return withUncheckedClaims(report, instance);
    }

    private static Report withUncheckedClaims(Report report, Instance instance) {
        var names =
                instance.model().claims().stream()
                        .filter(claim -> claim.is(Temporal.class))
                        .map(ClaimType::name)
                        .toList();
        return report.withRemarks(report.remarks().withUncheckedClaims(names));
    }
}
