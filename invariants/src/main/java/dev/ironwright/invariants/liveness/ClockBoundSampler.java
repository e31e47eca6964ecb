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
final class ClockBoundSampler {

    private static final int CONSECUTIVE_TICKS = 128;
    private static final int MAX_TICKS_AHEAD = 1 << 24;

    private final StateGraph stateGraph;
    private final int lastTick;
    private final Map<Integer, int[]> laterEnvironmentCache = new HashMap<>();

    ClockBoundSampler(StateGraph stateGraph, int lastTick) {
        this.stateGraph = stateGraph;
        this.lastTick = lastTick;
    }

    /// The sampled ticks: consecutive ones first, then at doubling distances.
    static IntStream sampleTicksAfter(int lastTick) {
        int consecutiveTickCount = Math.max(CONSECUTIVE_TICKS, lastTick + 1);
        return IntStream.iterate(
                        1,
                        ticksAhead -> ticksAhead <= MAX_TICKS_AHEAD,
                        ticksAhead ->
                                ticksAhead < consecutiveTickCount ? ticksAhead + 1 : 2 * ticksAhead)
                .map(ticksAhead -> lastTick + ticksAhead);
    }

    /// Returns the states at the end of time in which a tuple would change its value later.
    BitSet statesThatChangeLater(List<FixedTuple> bindings) {
        var clockDependentStates = new BitSet();
        int environmentSlot = stateGraph.transitionTables().environmentSlot();
        for (int stateIndex = 0; stateIndex < stateGraph.size(); stateIndex++) {
            var state = stateGraph.state(stateIndex);
            var laterEnvironmentIds =
                    laterEnvironmentCache.computeIfAbsent(
                            state[environmentSlot], this::laterEnvironmentIds);
            if (laterEnvironmentIds.length > 0) {
                stateGraph.limits().throwIfExceeded();
                clockDependentStates.set(
                        stateIndex,
                        bindings.stream()
                                .anyMatch(binding ->
                                        changesAtLaterTick(binding, state, laterEnvironmentIds)));
            }
        }
        return clockDependentStates;
    }

    private boolean changesAtLaterTick(FixedTuple binding, int[] state, int[] laterEnvironmentIds) {
        int currentClaimValue = binding.answer(state);
        var laterState = state.clone();
        try {
            for (int environmentId : laterEnvironmentIds) {
                laterState[stateGraph.transitionTables().environmentSlot()] = environmentId;
                if (binding.answer(laterState) != currentClaimValue) {
                    return true;
                }
            }
            return false;
        } catch (MistakeException _) {
            return true;
        }
    }

    /// Returns the ids of sample environments (states of the faults and clocks) in which
    /// clocks exceed the model's maximum clock value. Each sample advances either all clocks
    /// of the given environment together, or one clock by one tick. Returns an empty array if
    /// any clock has not yet reached the maximum.
    private int[] laterEnvironmentIds(int environmentId) {
        var currentEnvironment = stateGraph.transitionTables().environment(environmentId);
        if (currentEnvironment.clocks().values().stream()
                .anyMatch(clock -> clock.tick() < lastTick)) {
            return new int[0];
        }
        var hosts = stateGraph.transitionTables().instance().hosts();
        return IntStream.concat(
                        sampleTicksAfter(lastTick)
                                .map(tick ->
                                        environmentIdWithClocksAt(currentEnvironment, hosts, tick)),
                        hosts.stream()
                                .mapToInt(host ->
                                        environmentIdWithClocksAt(
                                                currentEnvironment, List.of(host), lastTick + 1)))
                .toArray();
    }

    private int environmentIdWithClocksAt(
            Environment currentEnvironment, List<HostId> hosts, int tick) {
        var clocks = new LinkedHashMap<>(currentEnvironment.clocks());
        hosts.forEach(host -> clocks.put(host, new Clock(tick)));
        var transitionTables = stateGraph.transitionTables();
        synchronized (transitionTables) {
            return transitionTables
                    .environments()
                    .id(
                            new Environment(
                                    currentEnvironment.left(),
                                    currentEnvironment.down(),
                                    currentEnvironment.groups(),
                                    clocks));
        }
    }
}
