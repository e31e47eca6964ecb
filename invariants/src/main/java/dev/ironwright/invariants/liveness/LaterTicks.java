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

    private static final int CONSECUTIVE = 128;
    private static final int FARTHEST = 1 << 24;

    private final StateGraph graph;
    private final int last;
    private final Map<Integer, int[]> environments = new HashMap<>();

    LaterTicks(StateGraph graph, int last) {
        this.graph = graph;
        this.last = last;
    }

    /// The sampled ticks: consecutive ones first, then at doubling distances.
    static IntStream after(int last) {
        int near = Math.max(CONSECUTIVE, last + 1);
        return IntStream.iterate(
                        1,
                        ahead -> ahead <= FARTHEST,
                        ahead -> ahead < near ? ahead + 1 : 2 * ahead)
                .map(ahead -> last + ahead);
    }

    /// Returns the states at the end of time in which a tuple would change its value later.
    BitSet changing(List<FixedTuple> tuples) {
        var found = new BitSet();
        int slot = graph.tables().environmentSlot();
        for (int number = 0; number < graph.size(); number++) {
            var state = graph.state(number);
            var later = environments.computeIfAbsent(state[slot], this::laterEnvironments);
            if (later.length > 0) {
                graph.watch().proceed();
                found.set(number, tuples.stream().anyMatch(tuple -> changes(tuple, state, later)));
            }
        }
        return found;
    }

    private boolean changes(FixedTuple tuple, int[] state, int[] later) {
        int now = tuple.answer(state);
        var then = state.clone();
        try {
            for (int environment : later) {
                then[graph.tables().environmentSlot()] = environment;
                if (tuple.answer(then) != now) {
                    return true;
                }
            }
            return false;
        } catch (MistakeException _) {
            return true;
        }
    }

    /// All clocks at each sampled tick, and each clock one tick ahead of the others.
    private int[] laterEnvironments(int id) {
        var now = graph.tables().environment(id);
        if (now.clocks().values().stream().anyMatch(clock -> clock.tick() < last)) {
            return new int[0];
        }
        var hosts = graph.tables().instance().hosts();
        return IntStream.concat(
                        after(last).map(tick -> advanced(now, hosts, tick)),
                        hosts.stream().mapToInt(host -> advanced(now, List.of(host), last + 1)))
                .toArray();
    }

    private int advanced(Environment now, List<HostId> hosts, int tick) {
        var clocks = new LinkedHashMap<>(now.clocks());
        hosts.forEach(host -> clocks.put(host, new Clock(tick)));
        var tables = graph.tables();
        synchronized (tables) {
            return tables.environments()
                    .id(new Environment(now.left(), now.down(), now.groups(), clocks));
        }
    }
}
