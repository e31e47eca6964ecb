package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.partialorder.Conflicts.Conflict;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/// Computes a stubborn set: a subset of steps that is sufficient to explore from a state
/// (Valmari, LNCS 483).
///
/// The set is the closure of one seed step. An enabled step adds all steps that conflict with
/// it, and a disabled step adds a necessary enabling set. Steps outside the set therefore
/// commute with its enabled steps and cannot disable them.
final class StubbornSet {

    private final LocalGraph graph;
    private final DependencyCache cache;
    private final Visibility visibility;
    private final Position position;
    private final BitSet[] members;
    private final BitSet[] dropped;
    private final ArrayDeque<Integer> pending = new ArrayDeque<>();

    StubbornSet(Reduction.Snapshot snapshot, Position position) {
        graph = snapshot.graph();
        cache = snapshot.dependencies();
        visibility = snapshot.visibility();
        this.position = position;
        members = sets(graph.hosts());
        dropped = sets(graph.hosts());
    }

    static BitSet[] sets(int hosts) {
        return IntStream.range(0, hosts).mapToObj(_ -> new BitSet()).toArray(BitSet[]::new);
    }

    /// Computes the closure of one seed: an element, or the loss of its packet if `drop` is
    /// true.
    void from(int host, int element, boolean drop) {
        Arrays.stream(members).forEach(BitSet::clear);
        Arrays.stream(dropped).forEach(BitSet::clear);
        if (drop) {
            dropped[host].set(element);
        }
        add(host, element);
        while (!pending.isEmpty()) {
            int next = pending.removeLast();
            addDependencies(next % graph.hosts(), next / graph.hosts());
        }
    }

    private void add(int host, int element) {
        if (!members[host].get(element)) {
            members[host].set(element);
            pending.add(element * graph.hosts() + host);
        }
    }

    private void addAll(int host, BitSet elements) {
        for (int e = elements.nextSetBit(0); e >= 0; e = elements.nextSetBit(e + 1)) {
            add(host, e);
        }
    }

    private void addDependencies(int host, int element) {
        if (position.enabled(host).get(element)) {
            addConflicts(host, element);
        } else if (position.deliverable(host, element)) {
            addAll(host, enabling(host, element));
        } else {
            addDeliveryEnablers(host, element);
        }
    }

    private void addConflicts(int host, int element) {
        var conflict = conflict(host, element);
        addAll(host, conflict.others());
        if (conflict.observed()) {
            for (int other = 0; other < graph.hosts(); other++) {
                addAll(other, graph.host(other).everObserved(position.stateOf(other)));
            }
        }
        addLoss(host, element);
    }

    /// Adds the loss of an element's packet to the set if the network is lossy, because the
    /// loss conflicts with the delivery.
    private void addLoss(int host, int element) {
        if (graph.network().loses() && graph.packetOf(host, element) >= 0) {
            dropped[host].set(element);
        }
    }

    /// Adds a necessary enabling set for a delivery whose packet is not deliverable: the steps
    /// that make the packet available, or those that let the receiver accept it.
    private void addDeliveryEnablers(int host, int element) {
        int packet = graph.packetOf(host, element);
        int sender = graph.sender(packet);
        boolean accepts = graph.host(host).effectiveIn(position.stateOf(host)).get(element);
        int head = position.head(sender, host);
        if (graph.network().ordered() && head >= 0) {
            int first = graph.elementOf(head);
            if (accepts
                    || !members[host].get(first)
                            && countMissing(host, enabling(host, element)) > 0) {
                add(host, first);
                addLoss(host, first);
            } else {
                addAll(host, enabling(host, element));
            }
            return;
        }
        var sending = cache.sending(sender, position.stateOf(sender), packet);
        if (accepts
                || countMissing(sender, sending) <= countMissing(host, enabling(host, element))) {
            addAll(sender, sending);
        } else {
            addAll(host, enabling(host, element));
        }
    }

    /// Returns how many of the given elements are not in the set yet.
    private int countMissing(int host, BitSet elements) {
        int missing = 0;
        for (int e = elements.nextSetBit(0); e >= 0; e = elements.nextSetBit(e + 1)) {
            missing += members[host].get(e) ? 0 : 1;
        }
        return missing;
    }

    private BitSet enabling(int host, int element) {
        return cache.enabling(host, position.stateOf(host), element);
    }

    private Conflict conflict(int host, int element) {
        return cache.conflict(host, position.stateOf(host), element);
    }

    /// Returns the number of enabled steps and packet losses in the set.
    int size() {
        int size = 0;
        for (int host = 0; host < members.length; host++) {
            size += dropped[host].cardinality();
            var enabled = position.enabled(host);
            for (int e = enabled.nextSetBit(0); e >= 0; e = enabled.nextSetBit(e + 1)) {
                size += members[host].get(e) ? 1 : 0;
            }
        }
        return size;
    }

    /// Returns true if exploring only this set preserves the verdict. All of its enabled steps
    /// must be invisible to step claims, and one must be invisible to state claims and
    /// irreversible, so that no pruned step is postponed forever.
    boolean preservesVerdict() {
        boolean hasKeyStep = false;
        for (int host = 0; host < members.length; host++) {
            var enabled = position.enabled(host);
            for (int e = enabled.nextSetBit(0); e >= 0; e = enabled.nextSetBit(e + 1)) {
                if (members[host].get(e)) {
                    var conflict = conflict(host, e);
                    if (!conflict.invisibleToSteps()) {
                        return false;
                    }
                    hasKeyStep |= conflict.invisibleToStates() && isIrreversible(host, e);
                }
            }
            var lost = dropped[host];
            for (int e = lost.nextSetBit(0); e >= 0; e = lost.nextSetBit(e + 1)) {
                int packet = graph.packetOf(host, e);
                if (!visibility.hidesLossFromSteps(packet)) {
                    return false;
                }
                hasKeyStep |= visibility.hidesLoss(packet);
            }
        }
        return hasKeyStep;
    }

    /// Returns true if an element has a move that cannot lie on a cycle of such moves: the
    /// host leaves its strongly connected component, consumes a packet without sending, or
    /// adds a new packet to a duplicating network.
    private boolean isIrreversible(int host, int element) {
        var hostGraph = graph.host(host);
        int state = position.stateOf(host);
        boolean consumes = graph.network().consumes() && graph.packetOf(host, element) >= 0;
        return hostGraph.cell(state, element).moves().stream()
                .anyMatch(move ->
                        hostGraph.leaves(state, move.next())
                                || consumes && move.sends().isEmpty()
                                || !graph.network().consumes() && sendsNew(move));
    }

    /// Returns true if a move sends a packet that is neither in flight already nor removed as
    /// dead.
    private boolean sendsNew(LocalOutcomes.Move move) {
        return move.sends().stream().anyMatch(this::isNew);
    }

    private boolean isNew(int packet) {
        int to = graph.receiver(packet);
        int element = graph.elementOf(packet);
        return !position.deliverable(to, element)
                && graph.host(to).everAccepted(position.stateOf(to)).get(element);
    }

    void copyTo(BitSet[] elements, BitSet[] drops) {
        for (int host = 0; host < members.length; host++) {
            elements[host].clear();
            elements[host].or(members[host]);
            drops[host].clear();
            drops[host].or(dropped[host]);
        }
    }
}
