package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.BitSet;

/// Selects the transitions to explore from each state under partial-order reduction, by
/// choosing the smallest valid stubborn set.
///
/// Each worker has its own instance. The choice does not depend on the worker or on the order
/// of calls.
public final class TransitionSelector {

    private static final int NOT_CHOSEN = -1;

    private final Reduction reduction;
    private final Tables tables;
    private final Arrival next;
    private Reduction.Snapshot snapshot;
    private LocalGraph graph;
    private DeadPackets deadPackets;
    private Position position;
    private StubbornSet stubborn;
    private final BitSet[] elements;
    private final BitSet[] drops;
    private int[][] elementsOfRows = new int[0][];

    TransitionSelector(Reduction reduction) {
        this.reduction = reduction;
        tables = reduction.tables();
        next = new Arrival(tables.width());
        elements = StubbornSet.sets(tables.hosts());
        drops = StubbornSet.sets(tables.hosts());
        snapshot = reduction.snapshot();
        graph = snapshot.graph();
        position = new Position(graph, tables);
        stubborn = new StubbornSet(snapshot, position);
        deadPackets = new DeadPackets(snapshot, tables);
    }

    /// Switches to the latest local graphs, if they have changed.
    @SuppressWarnings("ReferenceEquality") // Each update creates a new snapshot.
    public void refresh() {
        var latestSnapshot = reduction.snapshot();
        if (latestSnapshot != snapshot) {
            snapshot = latestSnapshot;
            graph = snapshot.graph();
            position = new Position(graph, tables);
            stubborn = new StubbornSet(snapshot, position);
            deadPackets = new DeadPackets(snapshot, tables);
            elementsOfRows = new int[0][];
        }
    }

    /// Selects the smallest valid stubborn set of a state.
    ///
    /// @return true if some transitions can be pruned; see [#takes]
    public boolean choose(int[] state) {
        if (!position.set(state)) {
            return false;
        }
        int enabledCount = countEnabled();
        int smallestSize = enabledCount;
        for (int host = 0; host < graph.hosts() && smallestSize > 1; host++) {
            var enabled = position.enabled(host);
            for (int e = enabled.nextSetBit(0); e >= 0; e = enabled.nextSetBit(e + 1)) {
                smallestSize = selectIfSmaller(host, e, false, smallestSize);
            }
            if (graph.network().loses()) {
                smallestSize = bestDrop(host, smallestSize);
            }
        }
        if (smallestSize < enabledCount) {
            reduction.markUsed();
        }
        return smallestSize < enabledCount;
    }

    private int countEnabled() {
        int enabledCount = 0;
        for (int host = 0; host < graph.hosts(); host++) {
            enabledCount += position.enabled(host).cardinality();
            enabledCount += graph.network().loses() ? position.deliverable(host).cardinality() : 0;
        }
        return enabledCount;
    }

    private int bestDrop(int host, int smallestSize) {
        int bestSize = smallestSize;
        var deliverable = position.deliverable(host);
        for (int e = deliverable.nextSetBit(0); e >= 0; e = deliverable.nextSetBit(e + 1)) {
            bestSize = selectIfSmaller(host, e, true, bestSize);
        }
        return bestSize;
    }

    /// Builds the stubborn set that starts from the given step, and selects it if it is valid
    /// and has fewer than `smallestSize` steps. Returns the size of the smallest set so far.
    private int selectIfSmaller(int host, int element, boolean drop, int smallestSize) {
        stubborn.from(host, element, drop);
        int size = stubborn.size();
        if (size >= smallestSize || !stubborn.preservesVerdict()) {
            return smallestSize;
        }
        stubborn.copyTo(elements, drops);
        return size;
    }

    /// Returns true if a transition belongs to the selected set.
    public boolean takes(Row row, int transition) {
        int element = elementsOf(row)[transition];
        if (row.event(transition).step() instanceof Step.Drop) {
            return element != NOT_CHOSEN && drops[row.host()].get(element);
        }
        return elements[row.host()].get(element);
    }

    /// Returns the fingerprint delta of a transition, including the removal of dead packets.
    public long change(int[] state, Row row, int transition) {
        tables.apply(state, row, transition, next);
        return tables.change(state, row, transition) + deadPackets.clear(next);
    }

    /// Removes the dead packets from a newly reached state.
    ///
    /// @return the fingerprint delta of the removal
    public long removeDeadPackets(Arrival state) {
        long change = deadPackets.clear(state);
        if (change != 0) {
            reduction.markUsed();
        }
        return change;
    }

    private int[] elementsOf(Row row) {
        if (row.id() >= elementsOfRows.length) {
            elementsOfRows = Arrays.copyOf(elementsOfRows, 2 * row.id() + 1);
        }
        var snapshot = elementsOfRows[row.id()];
        if (snapshot == null) {
            snapshot = new int[row.size()];
            for (int t = 0; t < snapshot.length; t++) {
                snapshot[t] = elementOf(row.event(t).step());
            }
            elementsOfRows[row.id()] = snapshot;
        }
        return snapshot;
    }

    private int elementOf(Step step) {
        return switch (step) {
            case Step.Taken taken ->
                    taken.received().isPresent()
                            ? graph.elementOf(graph.packetId(taken.received().get()))
                            : graph.ownElement(
                                    graph.instance().indexOf(taken.host()), taken.action());
            case Step.Drop drop ->
                    drop.position() > 0
                            ? NOT_CHOSEN
                            : graph.elementOf(graph.packetId(drop.packet()));
            case Step.Shared _, Step.Environmental _ -> NOT_CHOSEN;
        };
    }
}
