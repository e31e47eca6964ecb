package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.ReadHosts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Interns the combined host states that a [ReadHosts] action reads as a single id.
///
/// The id is computed like a trie lookup, one host at a time. Reads take no lock.
final class HostsReader {

    private final Tables tables;
    private final int action;
    private final int[] hosts;
    private final PairMap extensions = new PairMap();
    private final List<ImmutableIntArray> sequences =
            new ArrayList<>(List.of(ImmutableIntArray.of()));
    private final RowMap rows = new RowMap();

    private HostsReader(Tables tables, int action) {
        this.tables = tables;
        this.action = action;
        var instance = tables.instance();
        var state = instance.actions().get(action).type().other().orElseThrow();
        hosts =
                IntStream.range(0, tables.hosts())
                        .filter(host -> state.isAssignableFrom(instance.role(host).state()))
                        .toArray();
    }

    /// Creates one reader per `ReadHosts` action, in action order.
    static List<HostsReader> of(Tables tables) {
        var actions = tables.instance().actions();
        return IntStream.range(0, actions.size())
                .filter(i -> actions.get(i).action() instanceof ReadHosts<?, ?>)
                .mapToObj(i -> new HostsReader(tables, i))
                .toList();
    }

    /// Returns the action's index in the instance.
    int action() {
        return action;
    }

    /// Returns the indexes of the hosts read.
    int[] hosts() {
        return hosts.clone();
    }

    /// Returns the rows, keyed by shared variables and combined id.
    RowMap rows() {
        return rows;
    }

    /// Returns the combined id of the host states in a state vector.
    int id(int[] state) {
        int id = 0;
        for (int host : hosts) {
            int cached = extensions.get(id, state[host]);
            id = cached != PairMap.ABSENT ? cached : extend(id, state[host]);
        }
        return id;
    }

    /// Returns the id of a sequence of states with one more appended.
    int extend(int id, int next) {
        synchronized (tables) {
            int cached = extensions.get(id, next);
            if (cached != PairMap.ABSENT) {
                return cached;
            }
            var before = sequences.get(id);
            sequences.add(
                    ImmutableIntArray.builder(before.length() + 1)
                            .addAll(before)
                            .add(next)
                            .build());
            extensions.put(id, next, sequences.size() - 1);
            tables.journal()
                    .record(Journal.EntryKind.HOST_STATES, action, id, next, sequences.size() - 1);
            return sequences.size() - 1;
        }
    }

    /// Extracts one host's state id from a combined id. The caller must hold the lock on the
    /// tables.
    ///
    /// @param index the host's index in [#hosts]
    int state(int id, int index) {
        assert Thread.holdsLock(tables);
        return sequences.get(id).get(index);
    }

    /// Returns the argument to pass to the action. The caller must hold the lock on the tables.
    Hosts<?> value(int id) {
        assert Thread.holdsLock(tables);
        var states = new ArrayList<At<Object>>();
        for (int index = 0; index < hosts.length; index++) {
            var host = tables.instance().hosts().get(hosts[index]);
            states.add(new At<>(host, tables.states(hosts[index]).value(state(id, index))));
        }
        return new Hosts<>(states);
    }
}
