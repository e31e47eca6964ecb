package dev.ironwright.invariants.report.diagram;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/// Decides how each arrow of a sequence diagram reaches its destination, independently of the
/// diagram's size.
///
/// An arrow runs horizontally below the sending step, then down to the receiving step. It follows
/// the receiver's lifeline if no other step is in between, and a track next to it otherwise.
final class PacketRoutes {

    /// An arrow that spans more rows is split into two labelled ends.
    static final int MAX_SPAN = 24;

    enum Kind {
        /// One line from the sending step to the row that receives or loses the packet.
        CONNECTED,
        /// Two ends that refer to each other by step number.
        SPLIT,
        /// A packet that is still in flight at the end of the trace.
        PENDING,
        /// A write to the shared variables, or a packet to a host whose steps are unknown.
        OUTGOING,
        /// A packet whose sending step is unknown.
        INCOMING
    }

    /// @param track the track of a connected arrow; see [LaneGrid]
    record Route(Arrow arrow, Kind kind, int track) {}

    private record Origin(int row, int lane) {}

    private record Message(int from, String label) {}

    private final Sequence sequence;
    private final SetMultimap<Origin, String> labelsByOrigin = HashMultimap.create();
    private final ListMultimap<Integer, Route> routesByStartRow = ArrayListMultimap.create();
    private final ListMultimap<Integer, Route> routesByEndRow = ArrayListMultimap.create();

    /// For each lane and track, the row at which the latest arrow on it ends.
    private final int[][] trackEndRows;

    PacketRoutes(Sequence sequence) {
        this.sequence = sequence;
        trackEndRows = new int[sequence.lanes().size()][LaneGrid.TRACKS + 1];
        sequence.arrows()
                .forEach(arrow ->
                        labelsByOrigin.put(
                                new Origin(arrow.sentAt(), arrow.from()), arrow.label()));
        int lastRow = sequence.rows().size() - 1;
        var arrows = new ArrayList<>(sequence.arrows());
        arrows.sort(Comparator.comparingInt(Arrow::sentAt).thenComparingInt(Arrow::endsAt));
        for (var arrow : arrows) {
            var route = route(arrow);
            if (route.kind != Kind.INCOMING) {
                routesByStartRow.put(Math.min(arrow.sentAt(), lastRow), route);
            }
            if (route.kind == Kind.INCOMING || route.kind == Kind.SPLIT) {
                routesByEndRow.put(arrow.endsAt(), route);
            }
        }
    }

    /// Returns the arrows that start in a row. The copies of a broadcast form one group, which
    /// shares a line and a label.
    Collection<List<Route>> leaving(int row) {
        var groups = new LinkedHashMap<Message, List<Route>>();
        for (var route : routesByStartRow.get(row)) {
            var message = new Message(route.arrow.from(), route.arrow.label());
            groups.computeIfAbsent(message, _ -> new ArrayList<>()).add(route);
        }
        return groups.values();
    }

    /// Returns the arrows that end in a row without a line from their sending step.
    List<Route> entering(int row) {
        return routesByEndRow.get(row);
    }

    private Route route(Arrow arrow) {
        if (arrow.fate() == Fate.PENDING) {
            return new Route(arrow, Kind.PENDING, 0);
        }
        if (arrow.sentAt() == arrow.endsAt()) {
            boolean isOutgoing =
                    arrow.fate() != Fate.DROPPED
                            && sequence.rows().get(arrow.sentAt()).lane() != arrow.to();
            return new Route(arrow, isOutgoing ? Kind.OUTGOING : Kind.INCOMING, 0);
        }
        if (arrow.endsAt() - arrow.sentAt() <= MAX_SPAN) {
            var trackEnds = trackEndRows[arrow.to()];
            for (int track = isLifelineFree(arrow) ? 0 : 1; track < trackEnds.length; track++) {
                // Packets that the same step reads share a track.
                if (trackEnds[track] <= arrow.sentAt() || trackEnds[track] == arrow.endsAt()) {
                    trackEnds[track] = arrow.endsAt();
                    return new Route(arrow, Kind.CONNECTED, track);
                }
            }
        }
        return new Route(arrow, Kind.SPLIT, 0);
    }

    private boolean isLifelineFree(Arrow arrow) {
        // A loop can return to the lifeline unless the step's next message starts there.
        boolean isSingleSelfSend =
                arrow.from() == arrow.to()
                        && labelsByOrigin.get(new Origin(arrow.sentAt(), arrow.from())).size() == 1;
        for (int row = arrow.sentAt() + (isSingleSelfSend ? 1 : 0); row < arrow.endsAt(); row++) {
            if (sequence.rows().get(row).lane() == arrow.to()
                    || labelsByOrigin.containsKey(new Origin(row, arrow.to()))) {
                return false;
            }
        }
        return arrow.fate() != Fate.DROPPED;
    }
}
