package dev.ironwright.invariants;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.cluster.Cluster;
import dev.ironwright.explorer.search.Explorer;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.Claims;
import dev.ironwright.protocols.model.Instance;

/// Explores a protocol within its bounds and says whether its claims hold. Start here.
public final class Checker {

    private Checker() {}

    /// Explores every reachable state, unless a limit of the plan or a violation comes first.
    ///
    /// Returns when the exploration has ended. A mistake of the modeller that shows while exploring
    /// is a verdict; one that shows before it, such as a parameter without a domain, is thrown.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when the claims are badly written
    @CheckReturnValue
    public static Report check(
            Instance instance, Plan plan, Control control, Progress.Listener listener) {
        return new SymmetryStrategy(instance, plan, control, listener).check();
    }

    /// Explores every state that can follow an execution. What it finds begins with it.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when the claims are badly written
    @CheckReturnValue
    public static Report checkAfter(
            Trace execution,
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var tables = Tables.after(instance, execution, plan.optimizations());
        return Explorer.explore(tables, new Claims(tables), plan, control, listener);
    }

    /// Explores every reachable state on a cluster, as [#check] does on one machine. Nothing is reduced.
    ///
    /// Levels are written into the folder of the plan's checkpoint, which all processes of the cluster see;
    /// where there is none, into a temporary one of this machine.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when the claims are badly written
    @CheckReturnValue
    public static Report checkOn(
            Cluster cluster,
            Instance instance,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        var tables = new Tables(instance);
        return Explorer.exploreOn(cluster, tables, new Claims(tables), plan, control, listener);
    }
}
