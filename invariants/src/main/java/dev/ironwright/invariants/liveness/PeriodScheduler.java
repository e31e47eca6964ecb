package dev.ironwright.invariants.liveness;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.CanIgnoreReturnValue;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.internal.simulation.StepChoices;
import dev.ironwright.explorer.internal.trace.PathBuilder.StatePath;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Trigger;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// Extends a path as a timely network would. In each *period*, the hosts run until they are quiet,
/// and then one timeout expires or one clock ticks. Not thread-safe.
final class PeriodScheduler {
    private static final int STEPS_PER_PERIOD_AND_HOST = 40;
    private static final int MANUAL_STEPS_PER_PERIOD = 3;

    /// How much longer other actions wait than automatic ones, on average.
    private static final int DELAY = 16;

    private static final double NEVER = Double.POSITIVE_INFINITY;

    private final Tables tables;
    private final Predicate<Arrival> admits;
    private final SplittableRandom random;
    private final StepChoices choices;
    private final Arrival successor;
    private final RunTimers timers;
    private final Set<Long> takenEvents = new HashSet<>();
    private final Multiset<Object> takenActions = HashMultiset.create();
    private int @Nullable [] loaded;
    private double[] delays = {};
    private long steps;
    private long work;

    /// @param admits selects the states that a path may enter
    PeriodScheduler(Tables tables, Predicate<Arrival> admits, SplittableRandom random) {
        this.tables = tables;
        this.admits = admits;
        this.random = random;
        choices = new StepChoices(tables);
        successor = new Arrival(tables.width());
        timers = new RunTimers(tables.instance(), random);
    }

    /// Returns the number of hosts, but at least 3. The lengths of runs are multiples of it.
    int scale() {
        return Math.max(3, tables.hosts());
    }

    /// Returns the number of states whose steps have been listed.
    long steps() {
        return steps;
    }

    /// Returns the total number of steps and packets of those states, as a measure of their cost.
    long work() {
        return work;
    }

    RunTimers timers() {
        return timers;
    }

    /// Takes the allowed steps until each would only repeat itself. Returns false if the hosts are
    /// still busy at the end of the period.
    ///
    /// @param isEarly selects the timeouts that do not wait until the hosts are quiet
    @CanIgnoreReturnValue
    boolean runUntilQuiet(StatePath path, Predicate<Event> isAllowed, Predicate<Event> isEarly) {
        takenEvents.clear();
        takenActions.clear();
        timers.beginPeriod();
        ToDoubleFunction<Event> delay =
                event -> {
                    // Packets that cannot arrive would keep states from repeating.
                    if (event.step() instanceof Step.Drop drop) {
                        return FairLoss.canArrive(tables, drop.packet(), path.lastState())
                                ? NEVER
                                : -1;
                    }
                    var trigger = timers.triggerOf(event);
                    if (!isAllowed.test(event)
                            || (trigger == Trigger.TIMEOUT && !isEarly.test(event))) {
                        return NEVER;
                    }
                    return random.nextDouble(trigger == Trigger.AUTOMATIC ? 1 : DELAY);
                };
        for (int i = 0; i < STEPS_PER_PERIOD_AND_HOST * scale(); i++) {
            if (!takeFirst(path, delay, this::countInPeriod)) {
                return true;
            }
            timers.restartAfter(path.events().getLast());
        }
        return false;
    }

    /// Counts the step to [#successor], and returns false if it must wait for the next period.
    private boolean countInPeriod(Event event) {
        if (event.step() instanceof Step.Environmental
                || (event.step() instanceof Step.Taken step
                        && step.received().isPresent()
                        && tables.instance().setup().network().consumes())) {
            return true;
        }
        if (!takenEvents.add(
                tables.hosts() > 0 ? event.id() : tables.fingerprint(successor.state()))) {
            return false;
        }
        var trigger = timers.triggerOf(event);
        if (trigger == Trigger.AUTOMATIC) {
            return true;
        }
        Object action =
                event.step() instanceof Step.Taken step
                        ? List.of(step.host(), step.action(), step.received())
                        : event.step();
        return takenActions.add(action, 1)
                < (trigger == Trigger.MANUAL ? MANUAL_STEPS_PER_PERIOD : 1);
    }

    /// Takes the allowed timeout or tick that is due first, if there is one.
    void expireTimer(StatePath path, Predicate<Event> isAllowed) {
        ToDoubleFunction<Event> delay =
                it ->
                        timers.triggerOf(it) == Trigger.TIMEOUT && isAllowed.test(it)
                                ? timers.deadlineOf(it)
                                : NEVER;
        if (takeFirst(path, delay, _ -> true)) {
            timers.expire(path.events().getLast());
        }
    }

    /// Takes a random step of a kind, and returns false if there is none.
    @CanIgnoreReturnValue
    boolean takeAny(StatePath path, Class<? extends Step> kind) {
        return takeAny(path, kind::isInstance);
    }

    private boolean takeAny(StatePath path, Predicate<Step> isAllowed) {
        return takeFirst(
                path, it -> isAllowed.test(it.step()) ? random.nextDouble() : NEVER, _ -> true);
    }

    /// Drops all packets that the network may drop.
    void dropPackets(StatePath path) {
        dropPackets(path, _ -> true);
    }

    /// Takes the allowed losses until none is left.
    void dropPackets(StatePath path, Predicate<Step.Drop> isAllowed) {
        boolean hasDropped = tables.instance().setup().network().consumes();
        while (hasDropped) {
            hasDropped = takeAny(path, it -> it instanceof Step.Drop drop && isAllowed.test(drop));
        }
    }

    /// Appends the accepted step with the shortest delay that changes the state, if there is one.
    private boolean takeFirst(
            StatePath path, ToDoubleFunction<Event> delay, Predicate<Event> accepts) {
        load(path.lastState());
        Arrays.setAll(delays, i -> delay.applyAsDouble(choices.event(i)));
        for (int i = earliest(); i >= 0; i = earliest()) {
            delays[i] = NEVER;
            choices.apply(i, successor);
            if (successor.changes() > 0
                    && admits.test(successor)
                    && accepts.test(choices.event(i))) {
                path.states().add(successor.state().clone());
                path.events().add(choices.event(i));
                return true;
            }
        }
        return false;
    }

    private void load(int[] state) {
        if (!Arrays.equals(state, loaded)) {
            tables.invoker().abortIfRequested();
            loaded = null; // The model may throw.
            delays = new double[choices.load(state)];
            loaded = state;
            steps++;
            work += 1 + delays.length;
            for (var channel : tables.channels()) {
                work += channel.length(state[channel.slot()]);
            }
        }
    }

    private int earliest() {
        int first = -1;
        for (int i = 0; i < delays.length; i++) {
            if (delays[i] < (first < 0 ? NEVER : delays[first])) {
                first = i;
            }
        }
        return first;
    }
}
