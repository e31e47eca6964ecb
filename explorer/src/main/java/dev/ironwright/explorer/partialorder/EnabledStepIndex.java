package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.BitSet;

/// A global state translated for stubborn-set computation: each host's local state, deliverable
/// packets and enabled steps. Each worker reuses one instance.
final class EnabledStepIndex {

    private final LocalGraph localGraph;
    private final Tables transitionTables;
    private final int[] hostStateIds;
    private final BitSet[] localStepsByHost;
    private final BitSet[] deliverableStepsByHost;
    private final BitSet[] enabledStepsByHost;
    private final int[][] headPacketIds;
    private int[][][] packetIdsByChannelContent = new int[0][][];

    EnabledStepIndex(LocalGraph localGraph, Tables transitionTables) {
        this.localGraph = localGraph;
        this.transitionTables = transitionTables;
        int hostCount = localGraph.hosts();
        hostStateIds = new int[hostCount];
        localStepsByHost = new BitSet[hostCount];
        deliverableStepsByHost = new BitSet[hostCount];
        enabledStepsByHost = new BitSet[hostCount];
        headPacketIds = new int[hostCount][hostCount];
        for (int hostIndex = 0; hostIndex < hostCount; hostIndex++) {
            localStepsByHost[hostIndex] = new BitSet();
            for (int stepIndex = 0;
                    stepIndex < localGraph.hostGraph(hostIndex).hostSteps().size();
                    stepIndex++) {
                localStepsByHost[hostIndex].set(
                        stepIndex, localGraph.deliveredPacketId(hostIndex, stepIndex) < 0);
            }
            deliverableStepsByHost[hostIndex] = new BitSet();
            enabledStepsByHost[hostIndex] = new BitSet();
        }
    }

    /// Loads a global state.
    ///
    /// @return false if it contains a host state or packet that is not in the local graphs
    boolean loadState(int[] state) {
        for (int hostIndex = 0; hostIndex < hostStateIds.length; hostIndex++) {
            hostStateIds[hostIndex] = state[hostIndex];
            if (hostStateIds[hostIndex] >= localGraph.states(hostIndex)) {
                return false;
            }
            deliverableStepsByHost[hostIndex].clear();
            Arrays.fill(headPacketIds[hostIndex], -1);
        }
        for (var channel : transitionTables.channels()) {
            int channelContentId = state[channel.slot()];
            if (channelContentId != 0
                    && !markDeliverable(channel, packetIdsIn(channel, channelContentId))) {
                return false;
            }
        }
        for (int hostIndex = 0; hostIndex < hostStateIds.length; hostIndex++) {
            var enabledSteps = enabledStepsByHost[hostIndex];
            enabledSteps.clear();
            enabledSteps.or(localStepsByHost[hostIndex]);
            enabledSteps.or(deliverableStepsByHost[hostIndex]);
            enabledSteps.and(
                    localGraph.hostGraph(hostIndex).effectiveStepsIn(hostStateIds[hostIndex]));
        }
        return true;
    }

    private boolean markDeliverable(Channel channel, int[] packetIds) {
        if (packetIds.length == 0) {
            return false;
        }
        headPacketIds[channel.to()][channel.from()] = packetIds[0];
        int deliverableCount = localGraph.network().ordered() ? 1 : packetIds.length;
        for (int i = 0; i < deliverableCount; i++) {
            deliverableStepsByHost[channel.to()].set(localGraph.deliveryStepOf(packetIds[i]));
        }
        return true;
    }

    /// Returns the packet ids of a channel content, or an empty array if some packet is not in
    /// the local graphs.
    int[] packetIdsIn(Channel channel, int channelContentId) {
        int slot = channel.slot();
        if (slot >= packetIdsByChannelContent.length) {
            int oldLength = packetIdsByChannelContent.length;
            packetIdsByChannelContent = Arrays.copyOf(packetIdsByChannelContent, slot + 1);
            Arrays.fill(
                    packetIdsByChannelContent,
                    oldLength,
                    packetIdsByChannelContent.length,
                    new int[0][]);
        }
        if (channelContentId >= packetIdsByChannelContent[slot].length) {
            packetIdsByChannelContent[slot] =
                    Arrays.copyOf(packetIdsByChannelContent[slot], 2 * channelContentId + 1);
        }
        var packetIds = packetIdsByChannelContent[slot][channelContentId];
        if (packetIds == null) {
            packetIds =
                    new ReachedValues(transitionTables)
                            .packets(channel, channelContentId).stream()
                                    .mapToInt(localGraph::packetId)
                                    .toArray();
            if (Arrays.stream(packetIds).anyMatch(packetId -> packetId < 0)) {
                packetIds = new int[0];
            }
            packetIdsByChannelContent[slot][channelContentId] = packetIds;
        }
        return packetIds;
    }

    /// Returns the id of a host's state.
    int stateIdOf(int hostIndex) {
        return hostStateIds[hostIndex];
    }

    /// Returns the elements of a host that are enabled and have an effect.
    BitSet enabledStepsOf(int hostIndex) {
        return enabledStepsByHost[hostIndex];
    }

    /// Returns true if the element is a local action or its packet can be delivered.
    boolean isInputAvailable(int hostIndex, int stepIndex) {
        return localStepsByHost[hostIndex].get(stepIndex)
                || deliverableStepsByHost[hostIndex].get(stepIndex);
    }

    /// Returns the elements of a host whose packets can be delivered.
    BitSet deliverableStepsOf(int hostIndex) {
        return deliverableStepsByHost[hostIndex];
    }

    /// Returns the packet at the head of an ordered channel, or -1.
    int headPacketId(int senderIndex, int receiverIndex) {
        return headPacketIds[receiverIndex][senderIndex];
    }
}
