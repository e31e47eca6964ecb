package dev.ironwright.invariants.liveness;

import com.google.common.collect.ImmutableList;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.internal.trace.PathBuilder.StatePath;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/// Extends executions to states from which recovery may be hard. Not thread-safe.
final class FaultInjector {
    private static final int EPISODES_PER_CHANGE = 6;
    private static final int ATTEMPTS = 3;
    private static final ImmutableList<Class<? extends Step>> FAULTS =
            ImmutableList.of(Step.Crash.class, Step.Partition.class);
    private static final ImmutableList<Class<? extends Step>> CHANGES =
            ImmutableList.of(
                    Step.Crash.class, Step.Restart.class, Step.Partition.class, Step.Heal.class);

    private final Tables tables;
    private final PeriodScheduler scheduler;
    private final SplittableRandom random;
    private Set<HostId> idle = Set.of();

    FaultInjector(Tables tables, PeriodScheduler scheduler, SplittableRandom random) {
        this.tables = tables;
        this.scheduler = scheduler;
        this.random = random;
    }

    /// Appends an *episode*, in which most hosts run normally and are then interrupted. Walks alone
    /// rarely complete several elections among many hosts.
    void addEpisode(StatePath path) {
        if (random.nextBoolean()) {
            var hosts = new ArrayList<>(tables.instance().hosts());
            Collections.shuffle(hosts, random);
            int most = hosts.size() / 2;
            idle =
                    Set.copyOf(
                            hosts.subList(
                                    0, random.nextBoolean() ? most : random.nextInt(most + 1)));
        }
        if (tables.instance().setup().faults().resets() > 0
                && random.nextInt(EPISODES_PER_CHANGE) == 0) {
            scheduler.takeAny(path, Step.Reset.class);
        }
        if (random.nextInt(4) != 0) {
            scheduler.dropPackets(path);
        }
        if (random.nextInt(EPISODES_PER_CHANGE) == 0) {
            scheduler.takeAny(path, CHANGES.get(random.nextInt(CHANGES.size())));
        }
        int start = path.events().size();
        scheduler.timers().beginRun();
        for (int i = random.nextInt(4) == 0 ? random.nextInt(2 * scheduler.scale()) : 0;
                i >= 0;
                i--) {
            scheduler.expireTimer(path, this::isAllowed);
            scheduler.runUntilQuiet(path, this::isAllowed, _ -> false);
        }
        truncate(path, random.nextInt(start, path.events().size() + 1));
    }

    private boolean isAllowed(Event event) {
        return switch (event.step()) {
            case Step.Taken step -> !idle.contains(step.host());
            case Step.Shared _, Step.Tick _ -> true;
            case Step.Close close -> !close.isFirst();
            case Step.Environmental _ -> false;
        };
    }

    /// Appends some of the crashes and partitions that the budgets still allow. They last unless
    /// restarts or healing are fair.
    ///
    /// @param isAssumed selects the states that satisfy the assumptions, such as a live majority
    void addLastingFaults(StatePath path, Predicate<int[]> isAssumed) {
        if (!tables.hasEnvironment()) {
            return;
        }
        repair(path, isAssumed);
        boolean keepsAssumptions = isAssumed.test(path.lastState());
        for (var kind : random.nextBoolean() ? FAULTS : FAULTS.reverse()) {
            int attempts = ATTEMPTS;
            while (attempts > 0 && random.nextInt(4) != 0 && scheduler.takeAny(path, kind)) {
                if (keepsAssumptions && !isAssumed.test(path.lastState())) {
                    truncate(path, path.events().size() - 1);
                    attempts--;
                }
            }
        }
    }

    /// Undoes some faults if that restores the assumptions. Walks often take too many.
    private void repair(StatePath path, Predicate<int[]> isAssumed) {
        int steps = path.events().size();
        for (int i = 0; i < ATTEMPTS && !isAssumed.test(path.lastState()); i++) {
            scheduler.takeAny(path, random.nextBoolean() ? Step.Restart.class : Step.Heal.class);
        }
        if (!isAssumed.test(path.lastState())) {
            truncate(path, steps);
        }
    }

    private static void truncate(StatePath path, int steps) {
        path.events().subList(steps, path.events().size()).clear();
        path.states().subList(steps + 1, path.states().size()).clear();
    }
}
