package dev.ironwright.invariants.estimate;

import com.google.common.collect.Comparators;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.Claims;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A short symbolic search whose result favours it over the explicit search.
///
/// @param census the statistics of the trial
/// @param conclusive whether the trial reached a verdict
public record SymbolicTrial(Census census, boolean conclusive) {
    /// The system property that replaces a trial's time limit with a number of states, so that a
    /// test does not depend on the speed of the machine.
    public static final String STATE_BUDGET = "ironwright.symbolicTrial.states";

    private static final Set<Verdict.Limit> RESOURCE_LIMITS =
            Set.of(
                    Verdict.Limit.STATES,
                    Verdict.Limit.TIME,
                    Verdict.Limit.MEMORY,
                    Verdict.Limit.DISK);

    /// A search that was stopped sooner than this is not worth a trial.
    private static final Duration MIN_SEARCH = Duration.ofSeconds(1);

    /// A shorter trial would measure only the warm-up of the JVM.
    public static final Duration MIN_TRIAL = Duration.ofSeconds(2);

    private static final Duration MAX_TRIAL = Duration.ofSeconds(10);

    /// The factor by which the trial must beat the explicit search in states per second, or by
    /// which its own rate must have grown in the last round.
    private static final double MIN_GAIN = 3;

    /// The number of states per diagram node from which on a growing rate is significant.
    private static final double MIN_COMPRESSION = 200;

    /// Runs a trial after an explicit search that ran out of a resource. It takes a fifth of the
    /// search's time, but two to ten seconds.
    public static Optional<SymbolicTrial> after(Report report, Control control) {
        var explicitCensus = report.census();
        boolean worthTrying =
                report.verdict() instanceof Verdict.HoldsWithin within
                        && RESOURCE_LIMITS.contains(within.limit())
                        && explicitCensus.symbolic().isEmpty()
                        && (explicitCensus.elapsed().compareTo(MIN_SEARCH) >= 0
                                || Long.getLong(STATE_BUDGET) != null)
                        && report.remarks().forecast().flatMap(Forecast::whyEndless).isEmpty();
        var trialTime =
                Comparators.max(
                        MIN_TRIAL,
                        Comparators.min(MAX_TRIAL, explicitCensus.elapsed().dividedBy(5)));
        return worthTrying
                ? run(
                        report.instance(),
                        report.plan().withMaxTime(trialTime),
                        explicitCensus,
                        control)
                : Optional.empty();
    }

    /// Searches symbolically for the plan's time, and returns the trial if it helps.
    ///
    /// @param explicitCensus the statistics of an incomplete explicit search
    public static Optional<SymbolicTrial> run(
            Instance instance, Plan plan, Census explicitCensus, Control control) {
        var storage =
                new Storage(
                        Storage.Identity.EXACT,
                        plan.storage().memory(),
                        plan.storage().room(),
                        Optional.empty());
        var symbolicPlan =
                Plan.DEFAULT
                        .withOrder(Order.SYMBOLIC)
                        .withStorage(storage)
                        .withWorkers(plan.workers())
                        .withDeadlock(plan.deadlock());
        var stateBudget = Long.getLong(STATE_BUDGET);
        symbolicPlan =
                stateBudget == null
                        ? symbolicPlan.withMaxTime(plan.maxTime())
                        : symbolicPlan.withMaxStates(stateBudget);
        var rounds = new ArrayList<Census>();
        Report report;
        try {
            var tables = new Tables(instance);
            report =
                    Explorer.explore(
                            tables,
                            new Claims(tables),
                            symbolicPlan,
                            control,
                            it -> recordRound(it, rounds));
        } catch (MistakeException _) {
            return Optional.empty();
        }
        if (!(report.verdict() instanceof Verdict.HoldsWithin)) {
            return Optional.of(new SymbolicTrial(report.census(), true))
                    .filter(_ -> !(report.verdict() instanceof Verdict.Failed));
        }
        return helps(rounds, explicitCensus) && !control.stopped()
                ? Optional.of(new SymbolicTrial(rounds.getLast(), false))
                : Optional.empty();
    }

    /// Records a progress snapshot if it has more states than all earlier ones.
    private static void recordRound(Progress progress, List<Census> rounds) {
        if (progress instanceof Progress.Snapshot(var _, var census, var _)
                && (rounds.isEmpty() || census.distinct() > rounds.getLast().distinct())) {
            rounds.add(census);
        }
    }

    /// Symbolic search starts slowly, because it first has to evaluate the steps of the hosts. A
    /// small diagram with a quickly growing rate therefore also counts.
    static boolean helps(List<Census> rounds, Census explicitCensus) {
        if (rounds.size() < 2) {
            return false;
        }
        var lastRound = rounds.getLast();
        boolean isDiagramCompact =
                lastRound.distinct()
                        >= MIN_COMPRESSION * lastRound.symbolic().orElseThrow().nodes();
        return statesPerSecond(lastRound) >= MIN_GAIN * statesPerSecond(explicitCensus)
                || isDiagramCompact
                        && statesPerSecond(lastRound)
                                >= MIN_GAIN * statesPerSecond(rounds.get(rounds.size() - 2));
    }

    private static double statesPerSecond(Census census) {
        return census.distinct() / Math.max(1e-3, census.elapsed().toNanos() / 1e9);
    }
}
