package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.Network;

import java.util.Arrays;

/// Brings the message ids of a channel into the canonical form for its network.
final class MessageIds {

    private MessageIds() {}

    /// Normalizes a list of sent message ids, so that equivalent channel contents are equal.
    /// Sorts the ids unless the network is ordered, and removes repeats if the network
    /// duplicates packets. Overwrites the array.
    static ImmutableIntArray normalize(Network network, int[] sentMessageIds) {
        if (!network.ordered()) {
            Arrays.sort(sentMessageIds);
        }
        return ImmutableIntArray.copyOf(
                network.consumes() ? sentMessageIds : withoutDuplicates(sentMessageIds));
    }

    /// Removes the markers that follow no packet. They cannot cause a loss, so they have no effect
    /// on a receiver that ignores them.
    static ImmutableIntArray withoutIdleMarkers(ImmutableIntArray messageIds, int markerId) {
        var keptIds = ImmutableIntArray.builder(messageIds.length());
        for (int i = 0; i < messageIds.length(); i++) {
            if (messageIds.get(i) != markerId || i > 0 && messageIds.get(i - 1) != markerId) {
                keptIds.add(messageIds.get(i));
            }
        }
        return keptIds.build().trimmed();
    }

    /// Removes adjacent duplicates. Overwrites the array.
    static int[] withoutDuplicates(int[] sortedIds) {
        int distinctCount = 0;
        for (int messageId : sortedIds) {
            if (distinctCount == 0 || sortedIds[distinctCount - 1] != messageId) {
                sortedIds[distinctCount++] = messageId;
            }
        }
        return Arrays.copyOf(sortedIds, distinctCount);
    }
}
