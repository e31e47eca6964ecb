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
        int consecutiveTicks = Math.max(CONSECUTIVE_TICKS, lastTick + 1);
        return IntStream.iterate(
                        1,
                        ticksAhead -> ticksAhead <= MAX_TICKS_AHEAD,
                        ticksAhead ->
                                ticksAhead < consecutiveTicks ? ticksAhead + 1 : 2 * ticksAhead)
                .map(ticksAhead -> lastTick + ticksAhead);
    }

    /// Returns the states at the end of time in which a tuple would change its value later.
    BitSet statesThatChangeLater(List<FixedTuple> bindings) {
        var clockDependentStates = new BitSet();
        int slot = graph.tables().environmentSlot();
        for (int stateIndex = 0; stateIndex < graph.size(); stateIndex++) {
            var state = graph.state(stateIndex);
            var laterEnvironments =
                    environments.computeIfAbsent(state[slot], this::laterEnvironments);
            if (laterEnvironments.length > 0) {
                graph.limits().throwIfExceeded();
                clockDependentStates.set(
                        stateIndex,
                        bindings.stream()
                                .anyMatch(binding ->
                                        changesAtLaterTick(binding, state, laterEnvironments)));
            }
        }
        return clockDependentStates;
    }

    private boolean changesAtLaterTick(FixedTuple binding, int[] state, int[] laterEnvironments) {
        int current = binding.answer(state);
        var laterState = state.clone();
        try {
            for (int environment : laterEnvironments) {
                laterState[graph.tables().environmentSlot()] = environment;
                if (binding.answer(laterState) != current) {
                    return true;
                }
            }
            return false;
        } catch (MistakeException _) {
            return true;
        }
    }

    /// Returns the ids of sample environments whose clocks are past the model's clock bound.
    /// The samples advance either all clocks together, or a single clock by one tick. Returns
    /// an empty array if any clock of the given environment is still below the bound.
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
