package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.ActionTimer;
import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostActionRunner;
import dev.ironwright.runtime.internal.host.Timers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Finds the actions that keep idle servers busy, by running them in memory without clients.
///
/// Time advances only when no server has work, so actions that wait for a timer or a clock come to
/// rest. The trial misses actions that only a request or a failure enables.
public final class BusyActions {

    private static final int TICKS = 60;
    private static final long MIN_TICK_MILLIS = 100;

    /// The servers are busy if one instant takes more work than any of these limits allows.
    private static final int MAX_STEPS_PER_LINK = 500;

    private static final int MAX_STATE_GROWTH_BYTES = 1 << 20;

    private final List<DurableHost> hosts = new ArrayList<>();
    private final List<HostActionRunner> runners = new ArrayList<>();
    private final List<String> stepsOfTick = new ArrayList<>();

    /// Ends the trial, even in the middle of a turn.
    private static final class LimitExceeded extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private BusyActions() {}

    /// Returns a warning that names the actions which run without pause, if any.
    public static Optional<String> warning(
            HostCode code, List<HostName> servers, Map<String, String> parameters) {
        var trial = new BusyActions();
        try {
            servers.forEach(server -> trial.add(new HostSetup(code, server, servers, parameters)));
            long longestTimer =
                    code.timers().stream().mapToLong(ActionTimer::millis).max().orElse(0);
            trial.run(Math.max(MIN_TICK_MILLIS, longestTimer / 10));
            return Optional.empty();
        } catch (LimitExceeded _) {
            var steps = trial.stepsOfTick;
            var names = new TreeSet<>(steps.subList(steps.size() / 2, steps.size()));
            return Optional.of(
                    "servers would take these actions without pause: "
                            + String.join(", ", names)
                            + ". Add a condition that ends the repetition, or mark the action that"
                            + " starts it with @Triggered(Trigger.TIMEOUT) or"
                            + " @Triggered(Trigger.PERIODIC). An action that reads a clock has no"
                            + " timer: store the tick of its next run, and skip until then.");
        } catch (RuntimeException | AssertionError | StackOverflowError _) {
            // A real server reports this itself, and may have classes that the trial lacks.
            return Optional.empty();
        }
    }

    private void add(HostSetup setup) {
        var host = new DurableHost(setup);
        long maxStateBytes = (long) stateBytes(host) + MAX_STATE_GROWTH_BYTES;
        host.advanceClock(SimulatedClock.startMillisFor(setup.code()));
        host.startTimers(
                new Timers(setup.code().timers(), hosts.size()),
                action -> {
                    stepsOfTick.add(action);
                    int linkCount = hosts.size() * hosts.size();
                    if (stepsOfTick.size() > MAX_STEPS_PER_LINK * Math.clamp(linkCount, 4, 100)
                            || stateBytes(host) > maxStateBytes) {
                        throw new LimitExceeded();
                    }
                });
        hosts.add(host);
        runners.add(
                new HostActionRunner(
                        host, setup.code(), LoopOptions.defaults(_ -> {}), new Counters()));
    }

    private static int stateBytes(DurableHost host) {
        return host.host.state().get().length;
    }

    private void run(long tickMillis) {
        for (int tick = 0; tick < TICKS; tick++) {
            stepsOfTick.clear();
            int stepsBefore;
            do {
                stepsBefore = stepsOfTick.size();
                for (int i = 0; i < hosts.size(); i++) {
                    runners.get(i).runUntilIdle(true);
                    deliverOutput(hosts.get(i));
                }
            } while (stepsOfTick.size() > stepsBefore);
            hosts.forEach(host -> host.advanceClock(tickMillis));
        }
    }

    private void deliverOutput(DurableHost sender) {
        sender.journalBuffer().takeFrame(0);
        for (int i = 0; i < hosts.size(); i++) {
            var peer = sender.peers().get(i);
            if (!peer.name.equals(sender.setup().self())) {
                for (var message : peer.outbox.messages()) {
                    hosts.get(i).receive(sender.setup().self(), message);
                }
                peer.outbox.removeBefore(peer.outbox.endSequence());
            }
        }
    }
}
