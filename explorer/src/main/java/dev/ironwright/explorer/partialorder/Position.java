package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.BitSet;

/// A global state translated for stubborn-set computation: each host's local state, deliverable
/// packets and enabled steps. Each worker reuses one instance.
final class Position {

    private final LocalGraph graph;
    private final Tables tables;
    private final int[] hostStates;
    private final BitSet[] localActions;
    private final BitSet[] deliverable;
    private final BitSet[] enabled;
    private final int[][] heads;
    private int[][][] contents = new int[0][][];

    Position(LocalGraph graph, Tables tables) {
        this.graph = graph;
        this.tables = tables;
        int hosts = graph.hosts();
        hostStates = new int[hosts];
        localActions = new BitSet[hosts];
        deliverable = new BitSet[hosts];
        enabled = new BitSet[hosts];
        heads = new int[hosts][hosts];
        for (int host = 0; host < hosts; host++) {
            localActions[host] = new BitSet();
            for (int e = 0; e < graph.host(host).elements().size(); e++) {
                localActions[host].set(e, graph.packetOf(host, e) < 0);
            }
            deliverable[host] = new BitSet();
            enabled[host] = new BitSet();
        }
    }

    /// Loads a global state.
    ///
    /// @return false if it contains a host state or packet that is not in the local graphs
    boolean set(int[] state) {
        for (int host = 0; host < hostStates.length; host++) {
            hostStates[host] = state[host];
            if (hostStates[host] >= graph.states(host)) {
                return false;
            }
            deliverable[host].clear();
            Arrays.fill(heads[host], -1);
        }
        for (var channel : tables.channels()) {
            int content = state[channel.slot()];
            if (content != 0 && !markDeliverable(channel, packets(channel, content))) {
                return false;
            }
        }
        for (int host = 0; host < hostStates.length; host++) {
            var enabledNow = enabled[host];
            enabledNow.clear();
            enabledNow.or(localActions[host]);
            enabledNow.or(deliverable[host]);
            enabledNow.and(graph.host(host).effectiveIn(hostStates[host]));
        }
        return true;
    }

    private boolean markDeliverable(Channel channel, int[] packets) {
        if (packets.length == 0) {
            return false;
        }
        heads[channel.to()][channel.from()] = packets[0];
        int last = graph.network().ordered() ? 1 : packets.length;
        for (int i = 0; i < last; i++) {
            deliverable[channel.to()].set(graph.elementOf(packets[i]));
        }
        return true;
    }

    /// Returns the packet ids of a channel content, or an empty array if some packet is not in
    /// the local graphs.
    int[] packets(Channel channel, int content) {
        int slot = channel.slot();
        if (slot >= contents.length) {
            int before = contents.length;
            contents = Arrays.copyOf(contents, slot + 1);
            Arrays.fill(contents, before, contents.length, new int[0][]);
        }
        if (content >= contents[slot].length) {
            contents[slot] = Arrays.copyOf(contents[slot], 2 * content + 1);
        }
        var packets = contents[slot][content];
        if (packets == null) {
            packets =
                    new ReachedValues(tables)
                            .packets(channel, content).stream().mapToInt(graph::packetId).toArray();
            if (Arrays.stream(packets).anyMatch(id -> id < 0)) {
                packets = new int[0];
            }
            contents[slot][content] = packets;
        }
        return packets;
    }

    /// Returns the id of a host's state.
    int stateOf(int host) {
        return hostStates[host];
    }

    /// Returns the elements of a host that are enabled and have an effect.
    BitSet enabled(int host) {
        return enabled[host];
    }

    /// Returns true if the element is a local action or its packet can be delivered.
    boolean deliverable(int host, int element) {
        return localActions[host].get(element) || deliverable[host].get(element);
    }

    /// Returns the elements of a host whose packets can be delivered.
    BitSet deliverable(int host) {
        return deliverable[host];
    }

    /// Returns the packet at the head of an ordered channel, or -1.
    int head(int from, int to) {
        return heads[to][from];
    }
}
