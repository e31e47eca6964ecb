package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.internal.trace.PathBuilder.StatePath;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Continues executions with only the steps that fairness requires, to see whether they meet one
/// liveness claim. Not thread-safe.
final class FairRunner {
    /// An [EventuallyAlways] claim counts as met when it has been true for this long.
    private static final int STABLE_PERIODS_PER_HOST = 3;

    /// The time that the assumptions get to become true.
    private static final int SETTLING_PERIODS = 2;

    /// A strongly fair timeout may be enabled only while the hosts are busy, so some expire early.
    private static final int PERIODS_PER_EARLY_TIMEOUT = 8;

    private static final long MAX_WORK = 2_000_000;
    private static final int MAX_CACHED_TUPLES = 1024;

    /// The purpose of a run, which determines its length.
    enum Kind {
        SHORT(8, 0),
        LONG(32, 0),
        /// Continues for much longer if the steps are cheap.
        PATIENT(32, 50_000),
        /// Helps states to repeat: it drops leftover packets as far as [FairLoss] allows, and
        /// restarts no timer.
        LOOP(32, 0);

        final int periodsPerHost;
        final long minWork;

        Kind(int periodsPerHost, long minWork) {
            this.periodsPerHost = periodsPerHost;
            this.minWork = minWork;
        }
    }

    /// What a run has to achieve.
    ///
    /// @param keys the [keys][FixedTuples#keysOf] of the tuples that are waiting for their conclusion
    /// @param startsWithLoss whether the network first drops all packets that it may drop
    record Task(ClaimType claim, List<List<Object>> keys, boolean startsWithLoss) {
        Task withKeys(List<List<Object>> newKeys) {
            return new Task(claim, newKeys, startsWithLoss);
        }
    }

    sealed interface Result {}

    record Recovered() implements Result {}

    /// A run that satisfies the assumptions, but does not meet the tuples with these keys.
    record Stalled(List<List<Object>> keys, StatePath path, boolean hasStopped) implements Result {}

    record Inconclusive(String reason) implements Result {}

    private final Tables tables;
    private final ClaimType claim;
    private final PeriodScheduler scheduler;
    private final SplittableRandom random;
    private final FixedTuples enumerator;
    private final FairnessLimit fairnessLimit;
    private final FairLoss fairLoss;
    private final Map<List<Object>, FixedTuple> tuples = new HashMap<>();
    private final Map<FixedTuple, String> assumptionNames = new LinkedHashMap<>();
    private FairnessConditions fairness;

    FairRunner(Tables tables, ClaimType claim, PeriodScheduler scheduler, SplittableRandom random) {
        this.tables = tables;
        this.claim = claim;
        this.scheduler = scheduler;
        this.random = random;
        enumerator = new FixedTuples(tables);
        var assumptions = AssumptionRules.supportedAssumptionsOf(tables.instance().model(), claim);
        for (var assumption : assumptions) {
            enumerator
                    .of(assumption, () -> LassoDecider::evaluatePredicates)
                    .forEach(it -> assumptionNames.put(it, assumption.name()));
        }
        fairnessLimit = FairnessLimit.of(tables, assumptions);
        fairLoss = new FairLoss(tables, tables.instance().setup().fairness(), fairnessLimit);
        fairness = new FairnessConditions(tables.instance().setup().fairness(), fairnessLimit);
    }

    /// Returns the keys of the claim's tuples, with the packets that are in flight in a state.
    List<List<Object>> keysIn(int[] state) {
        var packets = new ArrayList<Packet<?>>();
        if (claim.components().stream().anyMatch(Component.Packets.class::isInstance)) {
            for (var channel : tables.channels()) {
                packets.addAll(channel.packets(state[channel.slot()]));
            }
        }
        return enumerator.keysOf(claim, packets);
    }

    FixedTuple tuple(List<Object> key) {
        if (tuples.size() > MAX_CACHED_TUPLES) {
            tuples.clear();
        }
        return tuples.computeIfAbsent(
                key, _ -> enumerator.withKey(claim, key, LassoDecider::evaluatePredicates));
    }

    /// Runs one period after another, until the tuples are met or the run has shown enough.
    Result run(int[] start, Task task, Kind kind) {
        var path = beginRun(start, task);
        var lastFalsePeriods = new LinkedHashMap<List<Object>, Integer>();
        task.keys.forEach(it -> lastFalsePeriods.put(it, 0));
        long workBefore = scheduler.work();
        for (int period = 0; ; period++) {
            int first = period == 0 ? 0 : path.events().size();
            runPeriod(path, kind);
            var recent = path.states().subList(first, path.states().size());
            boolean hasStopped = recent.size() == 1;
            removeMetTuples(lastFalsePeriods, recent, period);
            if (lastFalsePeriods.isEmpty()) {
                return new Recovered();
            }
            // The claim promises nothing for a run that breaks an assumption. A stopped run stays
            // as it is, so it gets no time to settle.
            var falseAssumption =
                    hasStopped || period >= SETTLING_PERIODS
                            ? falseAssumptionIn(recent)
                            : Optional.<String>empty();
            if (falseAssumption.isPresent()) {
                return new Inconclusive(
                        "no fair run satisfied the assumption " + falseAssumption.get());
            }
            // A short run that a limit has ended says nothing about the protocol.
            long work = scheduler.work() - workBefore;
            boolean isTooShort = period < Kind.SHORT.periodsPerHost * scheduler.scale();
            if (isTooShort && work > MAX_WORK) {
                return new Inconclusive("its fair runs accumulate too many packets or steps");
            }
            if (isTooShort && hasStopped && isAtBound(path.lastState())) {
                return new Inconclusive(
                        "its fair runs stop at a step constraint or at the last tick");
            }
            // Otherwise, a run that cannot continue, or that has had its time, is a stall.
            boolean isLongEnough =
                    period >= kind.periodsPerHost * scheduler.scale() && work >= kind.minWork;
            if (hasStopped || work > MAX_WORK || isLongEnough) {
                return new Stalled(List.copyOf(lastFalsePeriods.keySet()), path, hasStopped);
            }
        }
    }

    /// Returns a copy of a path, followed by the losses with which the runs of a task start.
    StatePath withLosses(StatePath path, Task task) {
        var copy = new StatePath(new ArrayList<>(path.states()), new ArrayList<>(path.events()));
        if (task.startsWithLoss) {
            scheduler.dropPackets(copy);
        }
        return copy;
    }

    private StatePath beginRun(int[] start, Task task) {
        assert task.claim.equals(claim) && !task.keys.isEmpty();
        if (tables.hosts() == 0) {
            // These steps are evaluated directly, and the conditions would retain all their events.
            fairness = new FairnessConditions(tables.instance().setup().fairness(), fairnessLimit);
        }
        scheduler.timers().beginRun();
        return withLosses(StallProbe.pathAt(start), task);
    }

    private void runPeriod(StatePath path, Kind kind) {
        Predicate<Event> isFair = it -> fairness.enabledIdsOf(it).length > 0;
        boolean expiresEarly = random.nextInt(PERIODS_PER_EARLY_TIMEOUT) == 0;
        boolean isQuiet =
                scheduler.runUntilQuiet(
                        path, isFair, it -> expiresEarly && isStronglyFairAction(it));
        if (kind == Kind.LOOP) {
            scheduler.timers().beginPeriod();
            if (isQuiet) {
                scheduler.dropPackets(path, it -> !fairLoss.restricts(it, path.lastState()));
            }
        }
        scheduler.expireTimer(path, isFair);
    }

    private boolean isStronglyFairAction(Event event) {
        return event.action() >= 0
                && IntStream.of(fairness.enabledIdsOf(event))
                        .anyMatch(it -> fairness.get(it).isStrong());
    }

    private void removeMetTuples(
            Map<List<Object>, Integer> lastFalsePeriods, List<int[]> recent, int period) {
        for (var entries = lastFalsePeriods.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            var tuple = tuple(entry.getKey());
            if (!claim.is(EventuallyAlways.class)) {
                if (hasState(recent, tuple, true)) {
                    entries.remove();
                }
            } else if (hasState(recent, tuple, false)) {
                entry.setValue(period);
            } else if (recent.size() == 1
                    || period - entry.getValue() >= STABLE_PERIODS_PER_HOST * scheduler.scale()) {
                entries.remove();
            }
        }
    }

    boolean satisfiesAssumptions(int[] state) {
        return falseAssumptionIn(List.of(state)).isEmpty();
    }

    private Optional<String> falseAssumptionIn(List<int[]> states) {
        return assumptionNames.entrySet().stream()
                .filter(it -> hasState(states, it.getKey(), false))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /// Returns true if the conclusion of a tuple has the given value in one of the states.
    private static boolean hasState(List<int[]> states, FixedTuple tuple, boolean value) {
        for (var state : states) {
            if (((tuple.answer(state) & LassoDecider.CONCLUSION_BIT) != 0) == value) {
                return true;
            }
        }
        return false;
    }

    private boolean isAtBound(int[] state) {
        var truncations = new BoundTruncations(tables);
        var rows = new Row[tables.rowsAtMost()];
        return truncations.mayRemoveSteps()
                && Arrays.stream(rows, 0, tables.rowsOf(state, rows))
                        .flatMap(it -> truncations.stepsRemovedFrom(it).stream())
                        .anyMatch(it -> fairness.enabledIdsOf(it).length > 0);
    }
}
