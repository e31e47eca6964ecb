package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The local state graphs of all hosts, for partial-order reduction. They over-approximate real
/// executions, by assuming that any known packet can arrive in any known host state.
public final class LocalGraph {

    private final Instance instance;
    private final SendCanonicalizer sendCanonicalizer;
    private final List<HostStateGraph> hostGraphs;
    private final List<Packet<?>> knownPackets;
    private final StateEquivalence equivalence;
    private final Map<Object, Integer> packetIds = new HashMap<>();
    private final int[] deliveryStepByPacket;
    private final List<int[]> packetIdByHostAndStep = new ArrayList<>();
    private final List<Map<Action<?>, Integer>> localStepIndexesByHost = new ArrayList<>();

    LocalGraph(
            Instance instance,
            SendCanonicalizer sendCanonicalizer,
            List<HostStateGraph> hostGraphs,
            List<Packet<?>> knownPackets) {
        this.instance = instance;
        equivalence = StateEquivalence.of(instance.model());
        this.sendCanonicalizer = sendCanonicalizer;
        this.hostGraphs = List.copyOf(hostGraphs);
        this.knownPackets = List.copyOf(knownPackets);
        deliveryStepByPacket = new int[knownPackets.size()];
        for (int packetId = 0; packetId < knownPackets.size(); packetId++) {
            packetIds.put(equivalence.wrap(knownPackets.get(packetId)), packetId);
        }
        hostGraphs.forEach(this::indexHostSteps);
    }

    private void indexHostSteps(HostStateGraph hostGraph) {
        var stepIndexByAction = new HashMap<Action<?>, Integer>();
        var packetIdByStep = new int[hostGraph.hostSteps().size()];
        for (int stepIndex = 0; stepIndex < packetIdByStep.length; stepIndex++) {
            var hostStep = hostGraph.hostSteps().get(stepIndex);
            packetIdByStep[stepIndex] =
                    hostStep.deliveredPacket()
                            .map(equivalence::wrap)
                            .map(packetIds::get)
                            .orElse(-1);
            if (packetIdByStep[stepIndex] >= 0) {
                deliveryStepByPacket[packetIdByStep[stepIndex]] = stepIndex;
            } else {
                stepIndexByAction.put(hostStep.actions().getFirst().action(), stepIndex);
            }
        }
        localStepIndexesByHost.add(stepIndexByAction);
        packetIdByHostAndStep.add(packetIdByStep);
    }

    Instance instance() {
        return instance;
    }

    Network network() {
        return instance.setup().network();
    }

    SendCanonicalizer sendCanonicalizer() {
        return sendCanonicalizer;
    }

    /// Returns the number of hosts.
    public int hosts() {
        return hostGraphs.size();
    }

    HostStateGraph hostGraph(int hostIndex) {
        return hostGraphs.get(hostIndex);
    }

    /// Returns the host with the given index.
    public HostId id(int hostIndex) {
        return instance.hosts().get(hostIndex);
    }

    /// Returns the number of known states of a host.
    public int states(int hostIndex) {
        return hostGraphs.get(hostIndex).stateCount();
    }

    /// Returns the host state with the given id.
    public Object state(int hostIndex, int stateId) {
        return hostGraphs.get(hostIndex).stateWithId(stateId);
    }

    Packet<?> packetWithId(int packetId) {
        return knownPackets.get(packetId);
    }

    /// Returns the id of a packet, or -1 if it is not in the graph.
    int packetId(Packet<?> packet) {
        return packetIds.getOrDefault(equivalence.wrap(packet), -1);
    }

    /// Returns the element of the destination host that delivers a packet.
    int deliveryStepOf(int packetId) {
        return deliveryStepByPacket[packetId];
    }

    /// Returns the packet that an element delivers, or -1 for a local action.
    int deliveredPacketId(int hostIndex, int stepIndex) {
        return packetIdByHostAndStep.get(hostIndex)[stepIndex];
    }

    /// Returns the element of a host's local action, or -1.
    int localStepIndexOf(int hostIndex, Action<?> action) {
        return localStepIndexesByHost.get(hostIndex).getOrDefault(action, -1);
    }

    /// Returns the index of a packet's sender.
    int senderIndex(int packetId) {
        return instance.indexOf(knownPackets.get(packetId).source());
    }

    /// Returns the index of a packet's destination.
    int receiverIndex(int packetId) {
        return instance.indexOf(knownPackets.get(packetId).destination());
    }

    /// Returns the total number of host states.
    public int size() {
        return hostGraphs.stream().mapToInt(HostStateGraph::stateCount).sum();
    }
}
