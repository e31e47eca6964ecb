package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// An ordered pair of hosts that can execute a joint [PairAction], with its cached transitions.
///
/// @param index the pair's index among all pairs
/// @param actions the indexes of the actions that the first host initiates
@SuppressWarnings("ArrayRecordComponent")
record HostPair(int index, int host, int other, int[] actions, RowMap rows) {

    /// Returns all pairs that have an action for this clock value.
    static List<HostPair> of(Instance instance, int tick) {
        var actionsByHost = ActionsByHost.of(instance, PairAction.class, tick);
        var hostPairs = new ArrayList<HostPair>();
        for (int host = 0; host < actionsByHost.length; host++) {
            for (int partnerHost = 0; partnerHost < actionsByHost.length; partnerHost++) {
                var state = instance.role(partnerHost).state();
                int[] actions =
                        IntStream.of(actionsByHost[host])
                                .filter(i -> partnerType(instance, i).isAssignableFrom(state))
                                .toArray();
                if (partnerHost != host && actions.length > 0) {
                    hostPairs.add(
                            new HostPair(
                                    hostPairs.size(), host, partnerHost, actions, new RowMap()));
                }
            }
        }
        return List.copyOf(hostPairs);
    }

    /// Encodes a partner host and its state for a cell key.
    static long key(int host, int state) {
        return (long) host << Integer.SIZE | state;
    }

    private static Class<?> partnerType(Instance instance, int action) {
        return instance.actions().get(action).type().other().orElseThrow();
    }
}
