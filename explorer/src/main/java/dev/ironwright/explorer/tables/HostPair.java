package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// An ordered pair of hosts that can execute a joint [PairAction], with its cached transitions.
///
/// @param pairIndex the pair's index among all pairs
/// @param actionIndexes the indexes of the actions that the first host initiates
@SuppressWarnings("ArrayRecordComponent")
record HostPair(
        int pairIndex,
        int hostIndex,
        int partnerIndex,
        int[] actionIndexes,
        RowMap transitionRows) {

    /// Returns all pairs that have an action for this clock value.
    static List<HostPair> allWithActions(Instance instance, int clockTick) {
        var actionsByHost =
                ActionsByHost.actionIndexesByHost(instance, PairAction.class, clockTick);
        var hostPairs = new ArrayList<HostPair>();
        for (int hostIndex = 0; hostIndex < actionsByHost.length; hostIndex++) {
            for (int partnerIndex = 0; partnerIndex < actionsByHost.length; partnerIndex++) {
                var partnerStateClass = instance.role(partnerIndex).state();
                int[] actionIndexes =
                        IntStream.of(actionsByHost[hostIndex])
                                .filter(i ->
                                        partnerType(instance, i)
                                                .isAssignableFrom(partnerStateClass))
                                .toArray();
                if (partnerIndex != hostIndex && actionIndexes.length > 0) {
                    hostPairs.add(
                            new HostPair(
                                    hostPairs.size(),
                                    hostIndex,
                                    partnerIndex,
                                    actionIndexes,
                                    new RowMap()));
                }
            }
        }
        return List.copyOf(hostPairs);
    }

    /// Encodes a partner host and its state for a cell key.
    static long packHostAndState(int hostIndex, int stateId) {
        return (long) hostIndex << Integer.SIZE | stateId;
    }

    private static Class<?> partnerType(Instance instance, int actionIndex) {
        return instance.actions().get(actionIndex).type().other().orElseThrow();
    }
}
