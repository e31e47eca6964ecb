package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Journal.EntryKind;

/// Numbers what the receiving steps of a host read besides packets. This *receiver key* is the
/// first key of the rows for its channels, packets and inboxes.
///
/// It is the id of the host's state, unless one of those steps reads the shared variables. Then
/// it identifies a pair of a host state and a shared value.
public final class ReceiverKeys {

    private final Tables transitionTables;
    private final int sharedSlot;
    private final boolean[] readsSharedByHost;
    private final PairMap keysByIdPair = new PairMap();
    private final AppendOnlyArray<IdPair> idPairsByKey = new AppendOnlyArray<>();

    private record IdPair(int hostStateId, int sharedStateId) {}

    ReceiverKeys(Tables transitionTables) {
        this.transitionTables = transitionTables;
        sharedSlot = transitionTables.sharedSlot();
        readsSharedByHost = new boolean[transitionTables.hosts()];
        var instance = transitionTables.instance();
        for (var action : instance.actions()) {
            for (int hostIndex = 0; hostIndex < readsSharedByHost.length; hostIndex++) {
                readsSharedByHost[hostIndex] |=
                        action.type().hasSharedComponent()
                                && InboxActions.appliesTo(action, instance, hostIndex);
            }
        }
    }

    /// Returns true if a receiving step of the host reads the shared variables.
    public boolean readsShared(int hostIndex) {
        return readsSharedByHost[hostIndex];
    }

    /// Returns the receiver key of a host in a state.
    public int keyIn(int[] state, int hostIndex) {
        if (!readsSharedByHost[hostIndex]) {
            return state[hostIndex];
        }
        int receiverKey = keysByIdPair.get(state[hostIndex], state[sharedSlot]);
        return receiverKey != PairMap.ABSENT
                ? receiverKey
                : internPair(state[hostIndex], state[sharedSlot]);
    }

    int internPair(int hostStateId, int sharedStateId) {
        synchronized (transitionTables) {
            int receiverKey = keysByIdPair.get(hostStateId, sharedStateId);
            if (receiverKey == PairMap.ABSENT) {
                receiverKey = idPairsByKey.add(new IdPair(hostStateId, sharedStateId));
                keysByIdPair.put(hostStateId, sharedStateId, receiverKey);
                transitionTables
                        .journal()
                        .record(EntryKind.RECEIVER_KEY, hostStateId, sharedStateId, 0, receiverKey);
            }
            return receiverKey;
        }
    }

    int hostStateId(int hostIndex, int receiverKey) {
        return readsSharedByHost[hostIndex]
                ? idPairsByKey.get(receiverKey).hostStateId
                : receiverKey;
    }

    /// Returns the id of the shared variables in a key, or -1 if the host's keys contain none.
    int sharedStateId(int hostIndex, int receiverKey) {
        return readsSharedByHost[hostIndex] ? idPairsByKey.get(receiverKey).sharedStateId : -1;
    }
}
