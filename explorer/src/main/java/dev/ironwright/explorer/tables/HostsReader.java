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

/// The states of all hosts that a [ReadHosts] looks at, as one id.
///
/// Found host by host: the id of the first few states and the next one give the id of one more. Reads take no
/// lock.
final class HostsReader {

    private final Tables tables;
    private final int action;
    private final int[] hosts;
    private final PairMap longer = new PairMap();
    private final List<ImmutableIntArray> all = new ArrayList<>(List.of(ImmutableIntArray.of()));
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

    /// One for each such action, in their order.
    static List<HostsReader> of(Tables tables) {
        var actions = tables.instance().actions();
        return IntStream.range(0, actions.size())
                .filter(i -> actions.get(i).action() instanceof ReadHosts<?, ?>)
                .mapToObj(i -> new HostsReader(tables, i))
                .toList();
    }

    /// The place of the action in the instance.
    int action() {
        return action;
    }

    /// The places of the hosts.
    int[] hosts() {
        return hosts.clone();
    }

    /// The rows by the shared variables and these ids.
    RowMap rows() {
        return rows;
    }

    /// The id of what the hosts are in.
    ///
    /// @param state the ids of their states, by place
    int id(int[] state) {
        int id = 0;
        for (int host : hosts) {
            int known = longer.get(id, state[host]);
            id = known != PairMap.ABSENT ? known : longer(id, state[host]);
        }
        return id;
    }

    /// Returns the id of a sequence of states with one more appended.
    int longer(int id, int next) {
        synchronized (tables) {
            int known = longer.get(id, next);
            if (known != PairMap.ABSENT) {
                return known;
            }
            var before = all.get(id);
            all.add(
                    ImmutableIntArray.builder(before.length() + 1)
                            .addAll(before)
                            .add(next)
                            .build());
            longer.put(id, next, all.size() - 1);
            tables.journal().found(Journal.Question.HOST_STATES, action, id, next, all.size() - 1);
            return all.size() - 1;
        }
    }

    /// The id of a host's state among those behind an id. Callers hold the lock of the tables.
    ///
    /// @param place of the host among [#hosts]
    int state(int id, int place) {
        return all.get(id).get(place);
    }

    /// What the action is given. Callers hold the lock of the tables.
    Hosts<?> value(int id) {
        var states = new ArrayList<At<Object>>();
        for (int place = 0; place < hosts.length; place++) {
            var host = tables.instance().hosts().get(hosts[place]);
            states.add(new At<>(host, tables.states(hosts[place]).value(state(id, place))));
        }
        return new Hosts<>(states);
    }
}
