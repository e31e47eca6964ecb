package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.InboxReader;

import java.util.concurrent.CopyOnWriteArrayList;

/// Computes and caches the packets that were added between two states of a channel.
final class ChannelDifferences {

    private final PairMap indexByPair = new PairMap();
    private final CopyOnWriteArrayList<ImmutableIntArray> differences =
            new CopyOnWriteArrayList<>();

    /// Returns the ids of the packets that are in `laterContentId` but not in `earlierContentId`.
    ImmutableIntArray between(int earlierContentId, int laterContentId, InboxReader reader) {
        int index = indexByPair.get(earlierContentId, laterContentId);
        return index == PairMap.ABSENT
                ? compute(earlierContentId, laterContentId, reader)
                : differences.get(index);
    }

    private ImmutableIntArray compute(
            int earlierContentId, int laterContentId, InboxReader reader) {
        // Read before locking this object: the reader locks the tables, which could deadlock.
        var earlierMessages = reader.messagesOfView(earlierContentId);
        var addedPackets =
                ImmutableIntArray.copyOf(
                        reader.messagesOfView(laterContentId).stream()
                                .filter(message -> !earlierMessages.contains(message)));
        store(earlierContentId, laterContentId, addedPackets);
        return addedPackets;
    }

    private synchronized void store(
            int earlierContentId, int laterContentId, ImmutableIntArray addedPackets) {
        if (indexByPair.get(earlierContentId, laterContentId) == PairMap.ABSENT) {
            int index = differences.indexOf(addedPackets);
            if (index < 0) {
                index = differences.size();
                differences.add(addedPackets);
            }
            indexByPair.put(earlierContentId, laterContentId, index);
        }
    }
}
