package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// The known centres, and the order in which those with pending nodes are expanded.
///
/// On the duplicating network, centres with fewer packets come first. A centre has then usually
/// received all its nodes before it is expanded, so that it can drop or merge most of them.
final class CentreQueue {

    private final Tables tables;
    private final Map<Centre.Key, Centre> centres = new ConcurrentHashMap<>();
    private final TreeMap<Integer, ArrayDeque<Centre>> queuesByRank = new TreeMap<>();

    CentreQueue(Tables tables) {
        this.tables = tables;
    }

    /// Returns the one centre for a key. Only this method may be called concurrently.
    Centre centreOf(Centre.Key key) {
        var known = centres.get(key);
        return known != null ? known : centres.computeIfAbsent(key, Centre::new);
    }

    void add(Node node) {
        var centre = node.centre();
        if (centre.pending.isEmpty()) {
            centre.pending = new ArrayList<>(2);
            queuesByRank.computeIfAbsent(rankOf(centre), _ -> new ArrayDeque<>()).add(centre);
        }
        centre.pending.add(node);
    }

    private int rankOf(Centre centre) {
        if (tables.instance().setup().network().consumes()) {
            return 0;
        }
        int packets = 0;
        for (int slot = tables.firstChannelSlot(); slot < centre.vector().length(); slot++) {
            packets += tables.channelAt(slot).length(centre.vector().get(slot));
        }
        return packets;
    }

    boolean isEmpty() {
        return queuesByRank.isEmpty();
    }

    /// Returns the first centres of the lowest rank, without removing them.
    List<Centre> peek(int maxCount) {
        return queuesByRank.firstEntry().getValue().stream().limit(maxCount).toList();
    }

    /// Removes a result of [#peek] with its pending nodes.
    void remove(List<Centre> batch) {
        var queue = queuesByRank.firstEntry().getValue();
        batch.forEach(_ -> queue.remove().pending = List.of());
        if (queue.isEmpty()) {
            queuesByRank.pollFirstEntry();
        }
    }
}
