package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;

/// Removes packets that no action can ever receive and no claim reads, so that states differing
/// only in such packets are merged.
///
/// A packet is dead if its destination ignores it in its current state and in all states
/// reachable from there. Each worker has its own instance.
final class DeadPackets {

    private final LocalGraph graph;
    private final Visibility visibility;
    private final Tables tables;
    private final boolean applicable;
    private final List<PairMap> liveContents = new ArrayList<>();

    DeadPackets(Reduction.Snapshot cache, Tables tables) {
        graph = cache.graph();
        visibility = cache.visibility();
        this.tables = tables;
        applicable = !graph.network().ordered() && !graph.network().loses();
    }

    /// Removes the dead packets from a newly reached state.
    ///
    /// @return the fingerprint delta of the removal
    long clear(Arrival state) {
        long change = 0;
        if (applicable) {
            for (var channel : tables.channels()) {
                int content = state.state()[channel.slot()];
                int liveContent =
                        content == 0
                                ? 0
                                : withoutDeadPackets(channel, state.state()[channel.to()], content);
                if (liveContent != content) {
                    state.write(channel.slot(), liveContent);
                    change += new ReachedValues(tables).change(channel, content, liveContent);
                }
            }
        }
        return change;
    }

    /// Removes from a channel's content the packets that the receiver ignores in its current
    /// state and in all later states. Returns the id of the remaining content.
    private int withoutDeadPackets(Channel channel, int receiver, int content) {
        while (liveContents.size() <= channel.slot()) {
            liveContents.add(new PairMap());
        }
        var cache = liveContents.get(channel.slot());
        int liveContent = cache.get(receiver, content);
        if (liveContent == PairMap.ABSENT) {
            liveContent =
                    receiver < graph.states(channel.to())
                            ? new ReachedValues(tables)
                                    .contentOnly(channel, content, it -> isLive(it, receiver))
                            : content;
            cache.put(receiver, content, liveContent);
        }
        return liveContent;
    }

    private boolean isLive(Packet<?> packet, int receiver) {
        int id = graph.packetId(packet);
        return id < 0
                || !visibility.unread(id)
                || graph.host(graph.receiver(id)).everAccepted(receiver).get(graph.elementOf(id));
    }
}
