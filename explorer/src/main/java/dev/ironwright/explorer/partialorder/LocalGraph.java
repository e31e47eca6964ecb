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
    private final SentPackets sends;
    private final List<HostGraph> hosts;
    private final List<Packet<?>> packets;
    private final StateEquivalence equivalence;
    private final Map<Object, Integer> packetIds = new HashMap<>();
    private final int[] elementOfPacket;
    private final List<int[]> packetOfElement = new ArrayList<>();
    private final List<Map<Action<?>, Integer>> ownElements = new ArrayList<>();

    LocalGraph(
            Instance instance, SentPackets sends, List<HostGraph> hosts, List<Packet<?>> packets) {
        this.instance = instance;
        equivalence = StateEquivalence.of(instance.model());
        this.sends = sends;
        this.hosts = List.copyOf(hosts);
        this.packets = List.copyOf(packets);
        elementOfPacket = new int[packets.size()];
        for (int packet = 0; packet < packets.size(); packet++) {
            packetIds.put(equivalence.wrap(packets.get(packet)), packet);
        }
        hosts.forEach(this::index);
    }

    private void index(HostGraph host) {
        var localElements = new HashMap<Action<?>, Integer>();
        var received = new int[host.elements().size()];
        for (int e = 0; e < received.length; e++) {
            var element = host.elements().get(e);
            received[e] = element.packet().map(equivalence::wrap).map(packetIds::get).orElse(-1);
            if (received[e] >= 0) {
                elementOfPacket[received[e]] = e;
            } else {
                localElements.put(element.actions().getFirst().action(), e);
            }
        }
        ownElements.add(localElements);
        packetOfElement.add(received);
    }

    Instance instance() {
        return instance;
    }

    Network network() {
        return instance.setup().network();
    }

    SentPackets sends() {
        return sends;
    }

    /// Returns the number of hosts.
    public int hosts() {
        return hosts.size();
    }

    HostGraph host(int host) {
        return hosts.get(host);
    }

    /// Returns the host with the given index.
    public HostId id(int host) {
        return instance.hosts().get(host);
    }

    /// Returns the number of known states of a host.
    public int states(int host) {
        return hosts.get(host).size();
    }

    /// Returns the host state with the given id.
    public Object state(int host, int id) {
        return hosts.get(host).state(id);
    }

    Packet<?> packet(int id) {
        return packets.get(id);
    }

    /// Returns the id of a packet, or -1 if it is not in the graph.
    int packetId(Packet<?> packet) {
        return packetIds.getOrDefault(equivalence.wrap(packet), -1);
    }

    /// Returns the element of the destination host that delivers a packet.
    int elementOf(int packet) {
        return elementOfPacket[packet];
    }

    /// Returns the packet that an element delivers, or -1 for a local action.
    int packetOf(int host, int element) {
        return packetOfElement.get(host)[element];
    }

    /// Returns the element of a host's local action, or -1.
    int ownElement(int host, Action<?> action) {
        return ownElements.get(host).getOrDefault(action, -1);
    }

    /// Returns the index of a packet's sender.
    int sender(int packet) {
        return instance.indexOf(packets.get(packet).source());
    }

    /// Returns the index of a packet's destination.
    int receiver(int packet) {
        return instance.indexOf(packets.get(packet).destination());
    }

    /// Returns the total number of host states.
    public int size() {
        return hosts.stream().mapToInt(HostGraph::size).sum();
    }
}
