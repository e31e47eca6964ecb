package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.partialorder.Conflicts.Conflict;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Caches the conflict sets and necessary enabling sets from which stubborn sets are built.
/// Shared by all workers.
final class DependencyCache {

    private final LocalGraph graph;
    private final Conflicts conflicts;
    private final Map<Key, Conflict> conflictOf = new ConcurrentHashMap<>();
    private final Map<Key, BitSet> enablingSets = new ConcurrentHashMap<>();
    private final Map<Key, BitSet> sendingElements = new ConcurrentHashMap<>();

    private record Key(int host, int state, int target) {}

    DependencyCache(LocalGraph graph, Visibility visibility) {
        this.graph = graph;
        conflicts = new Conflicts(graph, visibility);
    }

    /// Returns the conflicts of an element that is enabled in this host state.
    Conflict conflict(int host, int state, int element) {
        return conflictOf.computeIfAbsent(
                new Key(host, state, element),
                query -> conflicts.of(query.host, query.state, query.target));
    }

    /// Returns a necessary enabling set: the host's elements of which one must occur before
    /// the given element can become enabled.
    BitSet enabling(int host, int state, int element) {
        return enablingSets.computeIfAbsent(new Key(host, state, element), this::findEnabling);
    }

    private BitSet findEnabling(Key key) {
        var hostGraph = graph.host(key.host);
        var first = new BitSet();
        hostGraph.effectiveIn(key.state).stream()
                .filter(e -> e != key.target)
                .filter(e ->
                        hostGraph.cell(key.state, e).moves().stream()
                                .anyMatch(m -> hostGraph.everEnabled(m.next()).get(key.target)))
                .forEach(first::set);
        return first;
    }

    /// Returns the host's elements of which one must occur for the host to send the packet.
    BitSet sending(int host, int state, int packet) {
        return sendingElements.computeIfAbsent(
                new Key(host, state, packet), this::computeSendingElements);
    }

    private BitSet computeSendingElements(Key key) {
        var hostGraph = graph.host(key.host);
        var first = new BitSet();
        hostGraph.effectiveIn(key.state).stream()
                .filter(e ->
                        hostGraph.cell(key.state, e).moves().stream()
                                .anyMatch(m -> leadsToSending(hostGraph, m, key.target)))
                .forEach(first::set);
        return first;
    }

    private static boolean leadsToSending(
            HostGraph hostGraph, LocalOutcomes.Move move, int packet) {
        return move.sends().contains(packet) || hostGraph.everSent(move.next()).get(packet);
    }
}
