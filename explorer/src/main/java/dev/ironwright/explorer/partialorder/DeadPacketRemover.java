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
final class DeadPacketRemover {

    private final LocalGraph localGraph;
    private final StepVisibility visibility;
    private final Tables transitionTables;
    private final boolean networkAllowsRemoval;
    private final List<PairMap> liveContentIdCaches = new ArrayList<>();

    DeadPacketRemover(
            PartialOrderReducer.AnalysisSnapshot reductionSnapshot, Tables transitionTables) {
        localGraph = reductionSnapshot.localGraph();
        visibility = reductionSnapshot.visibility();
        this.transitionTables = transitionTables;
        networkAllowsRemoval = !localGraph.network().ordered() && !localGraph.network().loses();
    }

    /// Removes the dead packets from a newly reached state.
    ///
    /// @return the fingerprint delta of the removal
    long removeDeadPackets(Arrival successor) {
        long fingerprintDelta = 0;
        if (networkAllowsRemoval) {
            for (var channel : transitionTables.channels()) {
                int channelContentId = successor.state()[channel.slot()];
                int liveContentId =
                        channelContentId == 0
                                ? 0
                                : withoutDeadPackets(
                                        channel, successor.state()[channel.to()], channelContentId);
                if (liveContentId != channelContentId) {
                    successor.write(channel.slot(), liveContentId);
                    fingerprintDelta +=
                            new ReachedValues(transitionTables)
                                    .fingerprintDelta(channel, channelContentId, liveContentId);
                }
            }
        }
        return fingerprintDelta;
    }

    /// Removes from a channel's content the packets that the receiver ignores in its current
    /// state and in all later states. Returns the id of the remaining content.
    private int withoutDeadPackets(Channel channel, int receiverStateId, int channelContentId) {
        while (liveContentIdCaches.size() <= channel.slot()) {
            liveContentIdCaches.add(new PairMap());
        }
        var liveContentIdCache = liveContentIdCaches.get(channel.slot());
        int liveContentId = liveContentIdCache.get(receiverStateId, channelContentId);
        if (liveContentId == PairMap.ABSENT) {
            liveContentId =
                    receiverStateId < localGraph.states(channel.to())
                            ? new ReachedValues(transitionTables)
                                    .filteredContentId(
                                            channel,
                                            channelContentId,
                                            it -> isPacketLive(it, receiverStateId))
                            : channelContentId;
            liveContentIdCache.put(receiverStateId, channelContentId, liveContentId);
        }
        return liveContentId;
    }

    private boolean isPacketLive(Packet<?> packet, int receiverStateId) {
        int packetId = localGraph.packetId(packet);
        return packetId < 0
                || !visibility.isUnreadByClaims(packetId)
                || localGraph
                        .hostGraph(localGraph.receiverIndex(packetId))
                        .eventuallyEnabledSteps(receiverStateId)
                        .get(localGraph.deliveryStepOf(packetId));
    }
}
