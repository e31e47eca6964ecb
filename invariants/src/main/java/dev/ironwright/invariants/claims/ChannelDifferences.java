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

    /// Returns the ids of the packets that are in `later` but not in `earlier`.
    ImmutableIntArray between(int earlier, int later, InboxReader reader) {
        int index = indexByPair.get(earlier, later);
        return index == PairMap.ABSENT ? compute(earlier, later, reader) : differences.get(index);
    }

    private ImmutableIntArray compute(int earlier, int later, InboxReader reader) {
        // Read before locking this object: the reader locks the tables, which could deadlock.
        var earlierMessages = reader.messagesOfView(earlier);
        var added =
                ImmutableIntArray.copyOf(
                        reader.messagesOfView(later).stream()
                                .filter(message -> !earlierMessages.contains(message)));
        store(earlier, later, added);
        return added;
    }

    private synchronized void store(int earlier, int later, ImmutableIntArray added) {
        if (indexByPair.get(earlier, later) == PairMap.ABSENT) {
            int index = differences.indexOf(added);
            if (index < 0) {
                index = differences.size();
                differences.add(added);
            }
            indexByPair.put(earlier, later, index);
        }
    }
}
