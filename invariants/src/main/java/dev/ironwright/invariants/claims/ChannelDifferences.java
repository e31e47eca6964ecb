package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.InboxReader;

import java.util.concurrent.CopyOnWriteArrayList;

/// Computes and caches the packets that were added between two states of a channel.
final class ChannelDifferences {

    private final PairMap pairs = new PairMap();
    private final CopyOnWriteArrayList<ImmutableIntArray> all = new CopyOnWriteArrayList<>();

    /// Returns the ids of the packets that are in `later` but not in `earlier`.
    ImmutableIntArray between(int earlier, int later, InboxReader reader) {
        int known = pairs.get(earlier, later);
        return known == PairMap.ABSENT ? compute(earlier, later, reader) : all.get(known);
    }

    private ImmutableIntArray compute(int earlier, int later, InboxReader reader) {
        // Read before locking this object: the reader locks the tables, which could deadlock.
        var old = reader.messagesOfView(earlier);
        var fresh =
                ImmutableIntArray.copyOf(
                        reader.messagesOfView(later).stream().filter(m -> !old.contains(m)));
        remember(earlier, later, fresh);
        return fresh;
    }

    private synchronized void remember(int earlier, int later, ImmutableIntArray fresh) {
        if (pairs.get(earlier, later) == PairMap.ABSENT) {
            int known = all.indexOf(fresh);
            if (known < 0) {
                known = all.size();
                all.add(fresh);
            }
            pairs.put(earlier, later, known);
        }
    }
}
