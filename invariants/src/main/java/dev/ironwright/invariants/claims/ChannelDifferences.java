package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.InboxReader;

import java.util.concurrent.CopyOnWriteArrayList;

/// Computes and caches the packets that were added between two states of a channel.
final class ChannelDifferences {

    private final PairMap indexByContentIdPair = new PairMap();
    private final CopyOnWriteArrayList<ImmutableIntArray> addedPacketLists =
            new CopyOnWriteArrayList<>();

    /// Returns the ids of the packets that are in `laterContentId` but not in `earlierContentId`.
    ImmutableIntArray addedPacketIds(int earlierContentId, int laterContentId, InboxReader reader) {
        int differenceIndex = indexByContentIdPair.get(earlierContentId, laterContentId);
        return differenceIndex == PairMap.ABSENT
                ? computeAddedPackets(earlierContentId, laterContentId, reader)
                : addedPacketLists.get(differenceIndex);
    }

    private ImmutableIntArray computeAddedPackets(
            int earlierContentId, int laterContentId, InboxReader reader) {
        // Read before locking this object: the reader locks the tables, which could deadlock.
        var earlierMessageIds = reader.distinctMessageIds(earlierContentId);
        var addedPackets =
                ImmutableIntArray.copyOf(
                        reader.distinctMessageIds(laterContentId).stream()
                                .filter(messageId -> !earlierMessageIds.contains(messageId)));
        cacheDifference(earlierContentId, laterContentId, addedPackets);
        return addedPackets;
    }

    private synchronized void cacheDifference(
            int earlierContentId, int laterContentId, ImmutableIntArray addedPackets) {
        if (indexByContentIdPair.get(earlierContentId, laterContentId) == PairMap.ABSENT) {
            int differenceIndex = addedPacketLists.indexOf(addedPackets);
            if (differenceIndex < 0) {
                differenceIndex = addedPacketLists.size();
                addedPacketLists.add(addedPackets);
            }
            indexByContentIdPair.put(earlierContentId, laterContentId, differenceIndex);
        }
    }
}
