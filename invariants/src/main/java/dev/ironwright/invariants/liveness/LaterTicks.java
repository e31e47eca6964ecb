package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.MistakeException;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Samples clock values beyond the model's clock bound, to detect liveness verdicts that depend
/// on that bound.
final class LaterTicks {

    private static final int CONSECUTIVE_TICKS = 128;
    private static final int MAX_TICKS_AHEAD = 1 << 24;

    private final StateGraph graph;
    private final int lastTick;
    private final Map<Integer, int[]> environments = new HashMap<>();

    LaterTicks(StateGraph graph, int lastTick) {
        this.graph = graph;
        this.lastTick = lastTick;
    }

    /// The sampled ticks: consecutive ones first, then at doubling distances.
    static IntStream after(int lastTick) {
        int consecutive = Math.max(CONSECUTIVE_TICKS, lastTick + 1);
        return IntStream.iterate(
                        1,
                        ahead -> ahead <= MAX_TICKS_AHEAD,
                        ahead -> ahead < consecutive ? ahead + 1 : 2 * ahead)
                .map(ahead -> lastTick + ahead);
    }

    /// Returns the states at the end of time in which a tuple would change its value later.
    BitSet changing(List<FixedTuple> tuples) {
        var found = new BitSet();
        int slot = graph.tables().environmentSlot();
        for (int number = 0; number < graph.size(); number++) {
            var state = graph.state(number);
            var laterEnvironments =
                    environments.computeIfAbsent(state[slot], this::laterEnvironments);
            if (laterEnvironments.length > 0) {
                graph.limits().throwIfExceeded();
                found.set(
                        number,
                        tuples.stream()
                                .anyMatch(tuple -> changes(tuple, state, laterEnvironments)));
            }
        }
        return found;
    }

    private boolean changes(FixedTuple tuple, int[] state, int[] laterEnvironments) {
        int current = tuple.answer(state);
        var laterState = state.clone();
        try {
            for (int environment : laterEnvironments) {
                laterState[graph.tables().environmentSlot()] = environment;
                if (tuple.answer(laterState) != current) {
                    return true;
                }
            }
            return false;
        } catch (MistakeException _) {
            return true;
        }
    }

    /// Returns the environments to sample beyond the last tick: all clocks at each sampled
    /// tick, and each clock one tick ahead of the others. Returns none unless all clocks have
    /// reached the last tick.
    private int[] laterEnvironments(int id) {
        var current = graph.tables().environment(id);
        if (current.clocks().values().stream().anyMatch(clock -> clock.tick() < lastTick)) {
            return new int[0];
        }
        var hosts = graph.tables().instance().hosts();
        return IntStream.concat(
                        after(lastTick).map(tick -> withClocksAt(current, hosts, tick)),
                        hosts.stream()
                                .mapToInt(
                                        host -> withClocksAt(current, List.of(host), lastTick + 1)))
                .toArray();
    }

    private int withClocksAt(Environment current, List<HostId> hosts, int tick) {
        var clocks = new LinkedHashMap<>(current.clocks());
        hosts.forEach(host -> clocks.put(host, new Clock(tick)));
        var tables = graph.tables();
        synchronized (tables) {
            return tables.environments()
                    .id(new Environment(current.left(), current.down(), current.groups(), clocks));
        }
    }
}
