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
    private static final double SELF_LOOP_WIDTH = 26;

    /// The size of the hook at the end of a line that leads to no step.
    private static final double HOOK_SIZE = 10;

    private static final double ARROWHEAD_LENGTH = 11;

    /// A line that runs down towards a row that is not laid out yet.
    private record Descent(Arrow arrow, List<Point2D> points, Tip start) {

        double x() {
            return points.getLast().getX();
        }
    }

    private final Sequence sequence;
    private final LaneGrid grid;
    private final PacketRoutes routes;
    private final LabelPlacer labelPlacer;
    private final DeliveryStatus status;
    private final Map<Integer, Row> specificationRows = new HashMap<>();
    private final List<Descent> openArrows = new ArrayList<>();
    private final List<Caption> captions = new ArrayList<>();
    private final List<Wire> wires = new ArrayList<>();
    private double y;

    BandBuilder(VisibleSequence content, LaneGrid grid, int maxLines) {
        this.grid = grid;
        sequence = content.sequence();
        routes = new PacketRoutes(sequence);
        labelPlacer = new LabelPlacer(grid, maxLines);
        status = new DeliveryStatus(content);
        sequence.beside().forEach(row -> specificationRows.put(row.index(), row));
    }

    List<Band> build() {
        return sequence.rows().stream().map(this::layOutRow).toList();
    }

    private Band layOutRow(Row row) {
        double top = y;
        captions.clear();
        wires.clear();
        routes.entering(row.index()).forEach(this::startIncomingArrow);
        var arrivingArrows =
                openArrows.stream().filter(it -> it.arrow.endsAt() == row.index()).toList();
        boolean arrivesBesideLifeline =
                arrivingArrows.stream().anyMatch(it -> it.x() != grid.x(it.arrow.to()));
        y +=
                arrivesBesideLifeline
                        ? ARROWHEAD_LENGTH + 7
                        : arrivingArrows.isEmpty() ? 7 : ARROWHEAD_LENGTH - 2;
        // A lost packet ends next to the title, so the title must avoid its line.
        openArrows.removeIf(it -> it.arrow.endsAt() == row.index() && !isLost(it.arrow));
        var titles = placeTitles(row);
        openArrows.removeIf(it -> it.arrow.endsAt() == row.index());
        var titleBox = titles.getFirst().label().bounds();
        arrivingArrows.forEach(openArrow -> finishArrow(openArrow, titleBox));
        y = titles.stream().mapToDouble(it -> it.label().bounds().getMaxY()).max().orElseThrow();
        routes.leaving(row.index()).forEach(copies -> addOutgoingArrows(copies, row, titleBox));
        y += 5;
        return new Band(top, y, titles, List.copyOf(captions), List.copyOf(wires));
    }

    private List<Title> placeTitles(Row row) {
        var specificationRow = specificationRows.get(row.index());
        var page = labelPlacer.page();
        if (specificationRow == null) {
            return List.of(new Title(row, labelPlacer.title(row, y, page, verticalLineXs())));
        }
        double limit = grid.x(specificationRow.lane()) - grid.spacing() / 2;
        var ownTitle = labelPlacer.title(row, y, new Span(page.left(), limit), verticalLineXs());
        var remainingSpan = new Span(ownTitle.bounds().getMaxX() + HOOK_SIZE, page.right());
        var specificationTitle =
                labelPlacer.title(specificationRow, y, remainingSpan, verticalLineXs());
        return List.of(new Title(row, ownTitle), new Title(specificationRow, specificationTitle));
    }

    /// Returns the x coordinates of the vertical arrow segments that text must avoid at the
    /// current y position, followed by `additionalXs`.
    private List<Double> verticalLineXs(double... additionalXs) {
        var positions = new ArrayList<Double>();
        openArrows.forEach(openArrow -> positions.add(openArrow.x()));
        for (double x : additionalXs) {
            positions.add(x);
        }
        return positions;
    }

    /// Starts an incoming arrow that is not connected to its sending step, because that step
    /// is unknown or too far up in the diagram.
    private void startIncomingArrow(Route route) {
        var arrow = route.arrow();
        double to = grid.x(arrow.to());
        int inwardDirection = grid.inward(arrow.to());
        double from =
                arrow.from() == arrow.to()
                        ? to + inwardDirection * SELF_LOOP_WIDTH
                        : grid.x(arrow.from()) + grid.inward(arrow.from()) * HOOK_SIZE;
        addCaption(
                List.of(route), status.atReceiver(route), new Span(from, from).including(to), from);
        if (isLost(arrow)) {
            var points = List.of(point(from, y), point(to + inwardDirection * HOOK_SIZE, y));
            wires.add(new Wire(arrow, points, Tip.DOT, Tip.CROSS));
        } else {
            openArrows.add(new Descent(arrow, List.of(point(from, y), point(to, y)), Tip.DOT));
        }
        y += 5;
    }

    private void finishArrow(Descent openArrow, Rectangle2D titleBox) {
        var points = new ArrayList<>(openArrow.points);
        if (isLost(openArrow.arrow)) {
            points.add(point(openArrow.x(), titleBox.getCenterY()));
            wires.add(new Wire(openArrow.arrow, points, openArrow.start, Tip.CROSS));
            return;
        }
        double lifelineX = grid.x(openArrow.arrow.to());
        if (openArrow.x() != lifelineX) {
            points.add(point(openArrow.x(), titleBox.getY() - ARROWHEAD_LENGTH - 2));
            points.add(point(lifelineX, titleBox.getY() - ARROWHEAD_LENGTH - 2));
        }
        points.add(point(lifelineX, titleBox.getY()));
        wires.add(new Wire(openArrow.arrow, points, openArrow.start, Tip.HEAD));
    }

    /// Adds the label and the arrows for a message that a step sends to one or more hosts.
    private void addOutgoingArrows(List<Route> copies, Row row, Rectangle2D titleBox) {
        int sender = copies.getFirst().arrow().from();
        double senderX = grid.x(sender);
        boolean startsAtStep = sender == row.lane();
        var extent = new Span(senderX, senderX);
        for (var route : copies) {
            extent = extent.including(arrowTailPoints(route, 0).getFirst().getX());
        }
        addCaption(copies, status.atSender(copies), extent, senderX);
        double bottom = y;
        for (var route : copies) {
            var points = new ArrayList<Point2D>();
            if (startsAtStep) {
                points.add(point(senderX, titleBox.getMaxY()));
            }
            points.add(point(senderX, y));
            points.addAll(arrowTailPoints(route, y));
            var start = startsAtStep ? Tip.NONE : Tip.DOT;
            bottom = Math.max(bottom, points.getLast().getY());
            switch (route.kind()) {
                case CONNECTED -> openArrows.add(new Descent(route.arrow(), points, start));
                case PENDING -> wires.add(new Wire(route.arrow(), points, start, Tip.RING));
                case SPLIT -> wires.add(new Wire(route.arrow(), points, start, Tip.DOT));
                case OUTGOING, INCOMING ->
                        wires.add(new Wire(route.arrow(), points, start, Tip.HEAD));
            }
        }
        y = bottom + 3;
    }

    /// Returns the points of an arrow from the end of its horizontal segment onwards.
    ///
    /// @param segmentY the y coordinate of that segment
    private List<Point2D> arrowTailPoints(Route route, double segmentY) {
        var arrow = route.arrow();
        double lifelineX = grid.x(arrow.to());
        int inwardDirection = grid.inward(arrow.to());
        boolean isSelfSend = arrow.from() == arrow.to();
        if (route.kind() == Kind.OUTGOING) {
            return List.of(
                    point(
                            isSelfSend ? lifelineX + inwardDirection * SELF_LOOP_WIDTH : lifelineX,
                            segmentY));
        }
        double turnX = lifelineX + inwardDirection * (isSelfSend ? SELF_LOOP_WIDTH : HOOK_SIZE);
        if (route.kind() != Kind.CONNECTED) {
            return List.of(point(turnX, segmentY), point(turnX, segmentY + HOOK_SIZE - 1));
        }
        double trackX = grid.x(arrow.to(), route.track());
        return isSelfSend
                ? List.of(
                        point(turnX, segmentY),
                        point(turnX, segmentY + 8),
                        point(trackX, segmentY + 8))
                : List.of(point(trackX, segmentY));
    }

    /// Adds the label of a message, and advances `y` to where the message's arrow is drawn
    /// below the label.
    private void addCaption(List<Route> copies, String statusText, Span extent, double senderX) {
        var arrows = copies.stream().map(Route::arrow).toList();
        var label =
                labelPlacer.caption(
                        arrows.getFirst().label(),
                        statusText,
                        y + 3,
                        extent,
                        senderX,
                        verticalLineXs(senderX));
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
