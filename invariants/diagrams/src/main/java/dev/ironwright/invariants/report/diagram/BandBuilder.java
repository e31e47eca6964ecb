package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.LabelPlacer.Span;
import dev.ironwright.invariants.report.diagram.PacketRoutes.Kind;
import dev.ironwright.invariants.report.diagram.PacketRoutes.Route;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Band;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Caption;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Tip;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Title;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Wire;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Lays out the rows of a sequence diagram from top to bottom. A row holds the far ends of split
/// arrows, then the step's title, then one labelled line for each message that the step sends.
final class BandBuilder {

    /// The width of the loop of a packet that a host sends to itself.
    private static final double LOOP = 26;

    /// The size of the hook at the end of a line that leads to no step.
    private static final double HOOK = 10;

    private static final double ARROWHEAD = 11;

    /// A line that runs down towards a row that is not laid out yet.
    private record Descent(Arrow arrow, List<Point2D> points, Tip start) {

        double x() {
            return points.getLast().getX();
        }
    }

    private final Sequence sequence;
    private final LaneGrid grid;
    private final PacketRoutes routes;
    private final LabelPlacer placer;
    private final DeliveryStatus status;
    private final Map<Integer, Row> specification = new HashMap<>();
    private final List<Descent> descents = new ArrayList<>();
    private final List<Caption> captions = new ArrayList<>();
    private final List<Wire> wires = new ArrayList<>();
    private double y;

    BandBuilder(VisibleSequence content, LaneGrid grid, int maxLines) {
        this.grid = grid;
        sequence = content.sequence();
        routes = new PacketRoutes(sequence);
        placer = new LabelPlacer(grid, maxLines);
        status = new DeliveryStatus(content);
        sequence.beside().forEach(row -> specification.put(row.index(), row));
    }

    List<Band> build() {
        return sequence.rows().stream().map(this::band).toList();
    }

    private Band band(Row row) {
        double top = y;
        captions.clear();
        wires.clear();
        routes.entering(row.index()).forEach(this::enter);
        var arriving = descents.stream().filter(it -> it.arrow.endsAt() == row.index()).toList();
        boolean fromTrack = arriving.stream().anyMatch(it -> it.x() != grid.x(it.arrow.to()));
        y += fromTrack ? ARROWHEAD + 7 : arriving.isEmpty() ? 7 : ARROWHEAD - 2;
        // A lost packet ends next to the title, so the title must avoid its line.
        descents.removeIf(it -> it.arrow.endsAt() == row.index() && !isLost(it.arrow));
        var titles = titles(row);
        descents.removeIf(it -> it.arrow.endsAt() == row.index());
        var box = titles.getFirst().label().bounds();
        arriving.forEach(descent -> arrive(descent, box));
        y = titles.stream().mapToDouble(it -> it.label().bounds().getMaxY()).max().orElseThrow();
        routes.leaving(row.index()).forEach(copies -> leave(copies, row, box));
        y += 5;
        return new Band(top, y, titles, List.copyOf(captions), List.copyOf(wires));
    }

    private List<Title> titles(Row row) {
        var specificationRow = specification.get(row.index());
        var page = placer.page();
        if (specificationRow == null) {
            return List.of(new Title(row, placer.title(row, y, page, verticals())));
        }
        double limit = grid.x(specificationRow.lane()) - grid.spacing() / 2;
        var ownTitle = placer.title(row, y, new Span(page.left(), limit), verticals());
        var remainingSpan = new Span(ownTitle.bounds().getMaxX() + HOOK, page.right());
        var other = placer.title(specificationRow, y, remainingSpan, verticals());
        return List.of(new Title(row, ownTitle), new Title(specificationRow, other));
    }

    /// Returns the x coordinates of the vertical lines at the current height, plus the given
    /// ones.
    private List<Double> verticals(double... additional) {
        var positions = new ArrayList<Double>();
        descents.forEach(descent -> positions.add(descent.x()));
        for (double x : additional) {
            positions.add(x);
        }
        return positions;
    }

    /// Starts the line of an arrow whose sending step is unknown or too far above to connect.
    private void enter(Route route) {
        var arrow = route.arrow();
        double to = grid.x(arrow.to());
        int inward = grid.inward(arrow.to());
        double from =
                arrow.from() == arrow.to()
                        ? to + inward * LOOP
                        : grid.x(arrow.from()) + grid.inward(arrow.from()) * HOOK;
        caption(List.of(route), status.atReceiver(route), new Span(from, from).including(to), from);
        if (isLost(arrow)) {
            var points = List.of(point(from, y), point(to + inward * HOOK, y));
            wires.add(new Wire(arrow, points, Tip.DOT, Tip.CROSS));
        } else {
            descents.add(new Descent(arrow, List.of(point(from, y), point(to, y)), Tip.DOT));
        }
        y += 5;
    }

    private void arrive(Descent descent, Rectangle2D box) {
        var points = new ArrayList<>(descent.points);
        if (isLost(descent.arrow)) {
            points.add(point(descent.x(), box.getCenterY()));
            wires.add(new Wire(descent.arrow, points, descent.start, Tip.CROSS));
            return;
        }
        double lifeline = grid.x(descent.arrow.to());
        if (descent.x() != lifeline) {
            points.add(point(descent.x(), box.getY() - ARROWHEAD - 2));
            points.add(point(lifeline, box.getY() - ARROWHEAD - 2));
        }
        points.add(point(lifeline, box.getY()));
        wires.add(new Wire(descent.arrow, points, descent.start, Tip.HEAD));
    }

    /// Adds the label and the lines of one message.
    private void leave(List<Route> copies, Row row, Rectangle2D box) {
        int sender = copies.getFirst().arrow().from();
        double origin = grid.x(sender);
        boolean fromStep = sender == row.lane();
        var extent = new Span(origin, origin);
        for (var route : copies) {
            extent = extent.including(branch(route, 0).getFirst().getX());
        }
        caption(copies, status.atSender(copies), extent, origin);
        double bottom = y;
        for (var route : copies) {
            var points = new ArrayList<Point2D>();
            if (fromStep) {
                points.add(point(origin, box.getMaxY()));
            }
            points.add(point(origin, y));
            points.addAll(branch(route, y));
            var start = fromStep ? Tip.NONE : Tip.DOT;
            bottom = Math.max(bottom, points.getLast().getY());
            switch (route.kind()) {
                case CONNECTED -> descents.add(new Descent(route.arrow(), points, start));
                case PENDING -> wires.add(new Wire(route.arrow(), points, start, Tip.RING));
                case SPLIT -> wires.add(new Wire(route.arrow(), points, start, Tip.DOT));
                case OUTGOING, INCOMING ->
                        wires.add(new Wire(route.arrow(), points, start, Tip.HEAD));
            }
        }
        y = bottom + 3;
    }

    /// Returns the points of an arrow from the end of its horizontal segment, whose y
    /// coordinate is `level`.
    private List<Point2D> branch(Route route, double level) {
        var arrow = route.arrow();
        double lifeline = grid.x(arrow.to());
        int inward = grid.inward(arrow.to());
        boolean self = arrow.from() == arrow.to();
        if (route.kind() == Kind.OUTGOING) {
            return List.of(point(self ? lifeline + inward * LOOP : lifeline, level));
        }
        double turn = lifeline + inward * (self ? LOOP : HOOK);
        if (route.kind() != Kind.CONNECTED) {
            return List.of(point(turn, level), point(turn, level + HOOK - 1));
        }
        double track = grid.x(arrow.to(), route.track());
        return self
                ? List.of(point(turn, level), point(turn, level + 8), point(track, level + 8))
                : List.of(point(track, level));
    }

    /// Adds the label of a message, and moves the current height to the arrow below it.
    private void caption(List<Route> copies, String remark, Span extent, double origin) {
        var arrows = copies.stream().map(Route::arrow).toList();
        var label =
                placer.caption(
                        arrows.getFirst().label(),
                        remark,
                        y + 3,
                        extent,
                        origin,
                        verticals(origin));
        captions.add(new Caption(label, arrows));
        y = label.bounds().getMaxY() + 3;
    }

    private static boolean isLost(Arrow arrow) {
        return arrow.fate() == Fate.DROPPED;
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
