package dev.ironwright.diagrams;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Decides how each arrow of a sequence diagram reaches its destination, independently of the
/// diagram's size.
///
/// An arrow runs horizontally below the sending step, then down to the receiving step. It follows
/// the receiver's lifeline if no other step is in between, and a track next to it otherwise.
final class PacketRoutes {

    /// An arrow that spans more rows is split into two labelled ends.
    static final int MAX_ARROW_ROW_SPAN = 24;

    enum RouteKind {
        /// One line from the sending step to the row that receives or loses the packet.
        CONNECTED,
        /// Two ends that refer to each other by state number.
        SPLIT,
        /// A packet that no step receives or loses.
        PENDING,
        /// A write to the shared variables, or a packet to a host whose steps are unknown.
        OUTGOING,
        /// A packet whose sending step is unknown.
        INCOMING
    }

    /// @param trackIndex the track of a connected arrow; see [LaneGrid]
    record Route(Arrow arrow, RouteKind kind, int trackIndex) {}

    private record ArrowOrigin(int rowIndex, int laneIndex) {}

    private record MessageKey(int senderLane, String label, String shortLabel) {
        MessageKey(Arrow arrow) {
            this(arrow.senderLane(), arrow.label(), arrow.shortLabel());
        }
    }

    private final SequenceDiagram sequence;
    private final StepRows rows;
    private final SetMultimap<ArrowOrigin, MessageKey> labelsByOrigin = HashMultimap.create();
    private final ListMultimap<Integer, Route> routesByStartRow = ArrayListMultimap.create();
    private final ListMultimap<Integer, Route> routesByEndRow = ArrayListMultimap.create();

    /// For each lane and track, the row at which the latest arrow on it ends.
    private final int[][] trackEndRows;

    PacketRoutes(SequenceDiagram sequence, StepRows rows) {
        this.rows = rows;
        this.sequence = sequence;
        trackEndRows = new int[sequence.lanes().size()][LaneGrid.TRACKS_PER_LANE + 1];
        sequence.arrows()
                .forEach(arrow ->
                        labelsByOrigin.put(
                                new ArrowOrigin(startRow(arrow), arrow.senderLane()),
                                new MessageKey(arrow)));
        int lastRowIndex = sequence.rows().size() - 1;
        var arrows = new ArrayList<>(sequence.arrows());
        arrows.sort(Comparator.comparingInt(this::startRow).thenComparingInt(this::endRow));
        for (var arrow : arrows) {
            var route = chooseRoute(arrow);
            if (route.kind != RouteKind.INCOMING) {
                routesByStartRow.put(Math.min(arrow.sendRow(), lastRowIndex), route);
            }
            if (route.kind != RouteKind.PENDING && route.kind != RouteKind.OUTGOING) {
                routesByEndRow.put(arrow.endRow(), route);
            }
        }
    }

    /// Returns the arrows that start in a row. The copies of a broadcast form one group, which
    /// shares a line and a label.
    Collection<List<Route>> routesLeavingRow(int rowIndex) {
        var routesByMessage = new LinkedHashMap<MessageKey, List<Route>>();
        for (var route : routesByStartRow.get(rowIndex)) {
            var messageKey = new MessageKey(route.arrow);
            routesByMessage.computeIfAbsent(messageKey, _ -> new ArrayList<>()).add(route);
        }
        return routesByMessage.values();
    }

    /// Like [#routesLeavingRow], but pictured messages to the same hosts also form one group.
    Collection<List<Route>> bundlesLeavingRow(int rowIndex) {
        var bundles = new LinkedHashMap<Object, List<Route>>();
        for (var routes : routesLeavingRow(rowIndex)) {
            var first = routes.getFirst().arrow;
            var receivers =
                    routes.stream().map(it -> it.arrow.receiverLane()).collect(Collectors.toSet());
            Object key =
                    first.shortLabel().equals(first.label())
                            ? new MessageKey(first)
                            : List.of(first.senderLane(), receivers);
            bundles.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(routes);
        }
        return bundles.values();
    }

    /// Returns the arrows that end in a row without a line from their sending step.
    List<Route> routesEnteringRow(int rowIndex) {
        return routesEndingAt(rowIndex).stream()
                .filter(route -> route.kind != RouteKind.CONNECTED)
                .toList();
    }

    /// Returns the arrows of the packets that a step receives or loses.
    List<Route> routesEndingAt(int stepIndex) {
        return routesByEndRow.get(stepIndex);
    }

    private int startRow(Arrow arrow) {
        return rows.rowOf(arrow.sendRow());
    }

    private int endRow(Arrow arrow) {
        return rows.rowOf(arrow.endRow());
    }

    private Route chooseRoute(Arrow arrow) {
        if (arrow.outcome().hasNoEndStep()) {
            return new Route(arrow, RouteKind.PENDING, 0);
        }
        if (arrow.sendRow() == arrow.endRow()) {
            boolean isOutgoing =
                    arrow.outcome() != PacketOutcome.DROPPED
                            && sequence.rows().get(arrow.sendRow()).laneIndex()
                                    != arrow.receiverLane();
            return new Route(arrow, isOutgoing ? RouteKind.OUTGOING : RouteKind.INCOMING, 0);
        }
        if (endRow(arrow) - startRow(arrow) <= MAX_ARROW_ROW_SPAN) {
            var endRowByTrack = trackEndRows[arrow.receiverLane()];
            for (int trackIndex = isLifelineFree(arrow) ? 0 : 1;
                    trackIndex < endRowByTrack.length;
                    trackIndex++) {
                // Packets that the same step reads share a track.
                if (endRowByTrack[trackIndex] <= startRow(arrow)
                        || endRowByTrack[trackIndex] == endRow(arrow)) {
                    endRowByTrack[trackIndex] = endRow(arrow);
                    return new Route(arrow, RouteKind.CONNECTED, trackIndex);
                }
            }
        }
        return new Route(arrow, RouteKind.SPLIT, 0);
    }

    private boolean isLifelineFree(Arrow arrow) {
        // A packet to its sender can follow the lifeline unless the step's next message starts
        // there.
        boolean isSingleSelfSend =
                arrow.senderLane() == arrow.receiverLane()
                        && labelsByOrigin
                                        .get(new ArrowOrigin(startRow(arrow), arrow.senderLane()))
                                        .size()
                                == 1;
        for (int rowIndex = startRow(arrow) + (isSingleSelfSend ? 1 : 0);
                rowIndex < endRow(arrow);
                rowIndex++) {
            if (rows.stepsIn(rowIndex).stream()
                            .anyMatch(it -> it.laneIndex() == arrow.receiverLane())
                    || labelsByOrigin.containsKey(
                            new ArrowOrigin(rowIndex, arrow.receiverLane()))) {
                return false;
            }
        }
        return arrow.outcome() != PacketOutcome.DROPPED;
    }
}
