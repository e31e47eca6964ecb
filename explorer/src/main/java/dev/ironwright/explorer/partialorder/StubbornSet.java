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
    private final BitSet[] packetLosses;
    private final ArrayDeque<Integer> pending = new ArrayDeque<>();

    StubbornSet(Reduction.Snapshot snapshot, Position position) {
        graph = snapshot.graph();
        cache = snapshot.dependencies();
        visibility = snapshot.visibility();
        this.position = position;
        members = sets(graph.hosts());
        packetLosses = sets(graph.hosts());
    }

    static BitSet[] sets(int hosts) {
        return IntStream.range(0, hosts).mapToObj(_ -> new BitSet()).toArray(BitSet[]::new);
    }

    /// Computes the closure of one seed: an element, or the loss of its packet if `drop` is
    /// true.
    void from(int host, int element, boolean drop) {
        Arrays.stream(members).forEach(BitSet::clear);
        Arrays.stream(packetLosses).forEach(BitSet::clear);
        if (drop) {
            packetLosses[host].set(element);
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
            for (int otherHost = 0; otherHost < graph.hosts(); otherHost++) {
                addAll(otherHost, graph.host(otherHost).everObserved(position.stateOf(otherHost)));
            }
        }
        addLoss(host, element);
    }

    /// If the step delivers a packet on a lossy network, adds the loss of that packet to the
    /// stubborn set, because the loss conflicts with the delivery.
    private void addLoss(int host, int element) {
        if (graph.network().loses() && graph.packetOf(host, element) >= 0) {
            packetLosses[host].set(element);
        }
    }

    /// Adds a necessary enabling set for a delivery whose packet is not deliverable: the steps
    /// that make the packet available, or those that let the receiver accept it.
    private void addDeliveryEnablers(int host, int element) {
        int packet = graph.packetOf(host, element);
        int sender = graph.sender(packet);
        boolean receiverAccepts = graph.host(host).effectiveIn(position.stateOf(host)).get(element);
        int head = position.head(sender, host);
        if (graph.network().ordered() && head >= 0) {
            int first = graph.elementOf(head);
            if (receiverAccepts
                    || !members[host].get(first)
                            && countMissing(host, enabling(host, element)) > 0) {
                add(host, first);
                addLoss(host, first);
            } else {
                addAll(host, enabling(host, element));
            }
            return;
        }
        var sendingElements = cache.sending(sender, position.stateOf(sender), packet);
        if (receiverAccepts
                || countMissing(sender, sendingElements)
                        <= countMissing(host, enabling(host, element))) {
            addAll(sender, sendingElements);
        } else {
            addAll(host, enabling(host, element));
        }
    }

    /// Returns how many of the given steps of a host are not yet in the stubborn set.
    private int countMissing(int host, BitSet elements) {
        int missingCount = 0;
        for (int e = elements.nextSetBit(0); e >= 0; e = elements.nextSetBit(e + 1)) {
            missingCount += members[host].get(e) ? 0 : 1;
        }
        return missingCount;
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
            size += packetLosses[host].cardinality();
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
            var hostLosses = packetLosses[host];
            for (int e = hostLosses.nextSetBit(0); e >= 0; e = hostLosses.nextSetBit(e + 1)) {
                int packet = graph.packetOf(host, e);
                if (!visibility.hidesLossFromSteps(packet)) {
                    return false;
                }
                hasKeyStep |= visibility.hidesLoss(packet);
            }
        }
        return hasKeyStep;
    }

    /// Returns true if the step has an irreversible outcome. An outcome is irreversible if the
    /// host leaves a strongly connected component of its local state graph, consumes a packet
    /// without sending one, or adds a new packet to a network that never removes packets. No
    /// cycle consists of such outcomes alone.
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

    /// Returns true if a move sends a new packet: one that is not in flight already, and is
    /// not discarded because its receiver will always ignore it.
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
            drops[host].or(packetLosses[host]);
        }
    }
}
