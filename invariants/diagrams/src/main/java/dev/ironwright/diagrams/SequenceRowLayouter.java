package dev.ironwright.diagrams;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.LabelPlacer.HorizontalSpan;
import dev.ironwright.diagrams.PacketRoutes.Route;
import dev.ironwright.diagrams.PacketRoutes.RouteKind;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.SequenceLayout.ArrowLine;
import dev.ironwright.diagrams.SequenceLayout.LineTip;
import dev.ironwright.diagrams.SequenceLayout.MessageCaption;
import dev.ironwright.diagrams.SequenceLayout.RowLayout;
import dev.ironwright.diagrams.SequenceLayout.StepTitle;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lays out the rows of a sequence diagram from top to bottom. A row holds the far ends of split
/// arrows, then the step's title, then one labelled line for each message that the step sends.
final class SequenceRowLayouter {

    /// The width of the loop of a packet that a host sends to itself.
    private static final double SELF_LOOP_WIDTH = 26;

    /// The size of the hook at the end of a line that leads to no step.
    private static final double HOOK_SIZE = 10;

    private static final double ARROWHEAD_LENGTH = 11;
    private static final int MAX_LABEL_LINES_ON_SCREEN = 8;
    private static final int MAX_LABEL_LINES_IN_EXPORT = 40;

    /// A line that runs down towards a row that is not laid out yet.
    private record OpenArrow(Arrow arrow, List<Point2D> points, LineTip startTip) {

        double currentX() {
            return points.getLast().getX();
        }
    }

    private final SequenceDiagram sequence;
    private final LaneGrid grid;
    private final PacketRoutes packetRoutes;
    private final LabelPlacer labelPlacer;
    private final DeliveryStatus deliveryStatus;
    private final Map<Integer, DiagramRow> specificationRows = new HashMap<>();
    private final List<OpenArrow> openArrows = new ArrayList<>();
    private final List<MessageCaption> captions = new ArrayList<>();
    private final List<ArrowLine> wires = new ArrayList<>();
    private final ListMultimap<Integer, DiagramEvents.EventNote> notesByRow;
    private final boolean isExport;
    private final int detailedRow;
    private double cursorY;

    /// The current row's title and the labels next to it; empty if no label may be placed there.
    private Optional<Rectangle2D> titleBand = Optional.empty();

    private Optional<Rectangle2D> specificationBox = Optional.empty();

    SequenceRowLayouter(
            VisibleSequence visibleSequence, LaneGrid grid, boolean isExport, int detailedRow) {
        this.isExport = isExport;
        this.detailedRow = detailedRow;
        this.grid = grid;
        sequence = visibleSequence.sequence();
        packetRoutes = new PacketRoutes(sequence);
        labelPlacer =
                new LabelPlacer(
                        grid, isExport ? MAX_LABEL_LINES_IN_EXPORT : MAX_LABEL_LINES_ON_SCREEN);
        deliveryStatus = new DeliveryStatus(visibleSequence);
        notesByRow = Multimaps.index(sequence.events().notes(), DiagramEvents.EventNote::rowIndex);
        sequence.specificationRows().forEach(row -> specificationRows.put(row.index(), row));
    }

    List<RowLayout> layOutRows() {
        return sequence.rows().stream().map(this::layOutRow).toList();
    }

    private RowLayout layOutRow(DiagramRow row) {
        double rowTopY = cursorY;
        captions.clear();
        wires.clear();
        packetRoutes.routesEnteringRow(row.index()).forEach(this::startIncomingArrow);
        var arrivingArrows =
                openArrows.stream().filter(it -> it.arrow.endRow() == row.index()).toList();
        boolean arrivesOffLifeline =
                arrivingArrows.stream()
                        .anyMatch(it -> it.currentX() != grid.lifelineX(it.arrow.receiverLane()));
        cursorY +=
                arrivesOffLifeline
                        ? ARROWHEAD_LENGTH + 5
                        : arrivingArrows.isEmpty() ? 5 : ARROWHEAD_LENGTH - 2;
        // A lost packet ends next to the title, so the title must avoid its line.
        openArrows.removeIf(it -> it.arrow.endRow() == row.index() && !isLost(it.arrow));
        var titles = placeTitles(row);
        openArrows.removeIf(it -> it.arrow.endRow() == row.index());
        var titleBox = titles.getFirst().label().bounds();
        arrivingArrows.forEach(openArrow -> finishArrow(openArrow, titleBox));
        cursorY =
                titles.stream()
                        .mapToDouble(it -> it.label().bounds().getMaxY())
                        .max()
                        .orElseThrow();
        boolean hasRoom =
                row.laneIndex() >= 0 && arrivingArrows.stream().noneMatch(it -> isLost(it.arrow));
        titleBand = hasRoom ? Optional.of(titleBox) : Optional.empty();
        specificationBox = titles.stream().skip(1).map(it -> it.label().bounds()).findFirst();
        var messages =
                isExport || row.index() == detailedRow
                        ? packetRoutes.routesLeavingRow(row.index())
                        : packetRoutes.bundlesLeavingRow(row.index());
        messages.forEach(routes -> addOutgoingArrows(routes, row, titleBox));
        cursorY += messages.isEmpty() ? 4 : 2;
        var notes = notesByRow.get(row.index()).stream().map(this::placeNote).toList();
        if (isExport && notes.stream().anyMatch(it -> it.note().laneIndex() < 0)) {
            cursorY += SequenceLayout.REPEATED_NAMES_HEIGHT;
        }
        return new RowLayout(
                rowTopY, cursorY, titles, List.copyOf(captions), List.copyOf(wires), notes);
    }

    /// Places a note below the message arrows of the current step. A note about a host is
    /// placed next to that host's lifeline.
    private SequenceLayout.PlacedNote placeNote(DiagramEvents.EventNote note) {
        SequenceLayout.Label label;
        if (note.laneIndex() < 0) {
            label =
                    labelPlacer.placeTitle(
                            new DiagramRow(note.rowIndex(), -1, note.text()),
                            cursorY,
                            labelPlacer.pageSpan(),
                            verticalLineXs());
            cursorY = label.bounds().getMaxY();
        } else {
            double lifelineX = grid.lifelineX(note.laneIndex());
            var textSpan =
                    new HorizontalSpan(lifelineX, lifelineX)
                            .extendedTo(
                                    lifelineX
                                            + grid.directionToCentre(note.laneIndex())
                                                    * grid.laneSpacing()
                                                    / 2);
            var nearLifeline =
                    new HorizontalSpan(
                            lifelineX - grid.laneSpacing(), lifelineX + grid.laneSpacing());
            var adjacentLabel = placeNextToTitle(note.text(), "", nearLifeline);
            if (adjacentLabel.isPresent()) {
                return new SequenceLayout.PlacedNote(note, adjacentLabel.get());
            }
            label =
                    labelPlacer.placeCaption(
                            note.text(),
                            "",
                            cursorY + 2,
                            textSpan,
                            lifelineX,
                            verticalLineXs(lifelineX));
            cursorY = label.bounds().getMaxY() + 5;
        }
        return new SequenceLayout.PlacedNote(note, label);
    }

    private Optional<SequenceLayout.Label> placeNextToTitle(
            String text, String remark, HorizontalSpan arrowSpan) {
        var label =
                titleBand
                        .flatMap(band ->
                                labelPlacer.placeNextTo(
                                        band, text, remark, arrowSpan, verticalLineXs()))
                        .filter(it -> specificationBox.filter(it.bounds()::intersects).isEmpty());
        label.ifPresent(it -> titleBand = titleBand.map(it.bounds()::createUnion));
        return label;
    }

    private List<StepTitle> placeTitles(DiagramRow row) {
        var specificationRow = specificationRows.get(row.index());
        var pageSpan = labelPlacer.pageSpan();
        if (specificationRow == null) {
            return List.of(
                    new StepTitle(
                            row, labelPlacer.placeTitle(row, cursorY, pageSpan, verticalLineXs())));
        }
        double titleRightLimit =
                grid.lifelineX(specificationRow.laneIndex()) - grid.laneSpacing() / 2;
        var stepTitle =
                labelPlacer.placeTitle(
                        row,
                        cursorY,
                        new HorizontalSpan(pageSpan.left(), titleRightLimit),
                        verticalLineXs());
        var remainingSpan =
                new HorizontalSpan(stepTitle.bounds().getMaxX() + HOOK_SIZE, pageSpan.right());
        var specificationTitle =
                labelPlacer.placeTitle(specificationRow, cursorY, remainingSpan, verticalLineXs());
        return List.of(
                new StepTitle(row, stepTitle), new StepTitle(specificationRow, specificationTitle));
    }

    /// Returns the x coordinates of the vertical arrow segments that text must avoid at the
    /// current y position, followed by `additionalXs`.
    private List<Double> verticalLineXs(double... additionalXs) {
        var xPositions = new ArrayList<Double>();
        openArrows.forEach(openArrow -> xPositions.add(openArrow.currentX()));
        for (double x : additionalXs) {
            xPositions.add(x);
        }
        return xPositions;
    }

    /// Starts an incoming arrow that is not connected to its sending step, because that step
    /// is unknown or too far up in the diagram.
    private void startIncomingArrow(Route route) {
        var arrow = route.arrow();
        double receiverX = grid.lifelineX(arrow.receiverLane());
        int inwardDirection = grid.directionToCentre(arrow.receiverLane());
        double startX =
                arrow.senderLane() == arrow.receiverLane()
                        ? receiverX + inwardDirection * SELF_LOOP_WIDTH
                        : grid.lifelineX(arrow.senderLane())
                                + grid.directionToCentre(arrow.senderLane()) * HOOK_SIZE;
        addCaption(
                List.of(route),
                CaptionText.atReceiver(route, deliveryStatus, arrow.endRow() == detailedRow),
                new HorizontalSpan(startX, startX).extendedTo(receiverX),
                startX);
        if (isLost(arrow)) {
            var points =
                    List.of(
                            point(startX, cursorY),
                            point(receiverX + inwardDirection * HOOK_SIZE, cursorY));
            wires.add(new ArrowLine(arrow, points, LineTip.DOT, LineTip.CROSS));
        } else {
            openArrows.add(
                    new OpenArrow(
                            arrow,
                            List.of(point(startX, cursorY), point(receiverX, cursorY)),
                            LineTip.DOT));
        }
        cursorY += 5;
    }

    private void finishArrow(OpenArrow openArrow, Rectangle2D titleBox) {
        var points = new ArrayList<>(openArrow.points);
        if (isLost(openArrow.arrow)) {
            points.add(point(openArrow.currentX(), titleBox.getCenterY()));
            wires.add(new ArrowLine(openArrow.arrow, points, openArrow.startTip, LineTip.CROSS));
            return;
        }
        double lifelineX = grid.lifelineX(openArrow.arrow.receiverLane());
        if (openArrow.currentX() != lifelineX) {
            points.add(point(openArrow.currentX(), titleBox.getY() - ARROWHEAD_LENGTH - 2));
            points.add(point(lifelineX, titleBox.getY() - ARROWHEAD_LENGTH - 2));
        }
        points.add(point(lifelineX, titleBox.getY()));
        wires.add(new ArrowLine(openArrow.arrow, points, openArrow.startTip, LineTip.HEAD));
    }

    /// Adds the label and the arrows for a message that a step sends to one or more hosts.
    private void addOutgoingArrows(
            List<Route> routesOfMessage, DiagramRow row, Rectangle2D titleBox) {
        int senderLane = routesOfMessage.getFirst().arrow().senderLane();
        double senderX = grid.lifelineX(senderLane);
        boolean startsAtStep = senderLane == row.laneIndex();
        var arrowSpan = new HorizontalSpan(senderX, senderX);
        for (var route : routesOfMessage) {
            arrowSpan = arrowSpan.extendedTo(arrowTailPoints(route, 0).getFirst().getX());
        }
        // A shared line is named after the message that the selected step receives.
        var selectedFirst =
                routesOfMessage.stream()
                        .sorted(Comparator.comparing(it -> it.arrow().endRow() != detailedRow))
                        .toList();
        var text =
                CaptionText.atSender(
                        selectedFirst, deliveryStatus, row.index() == detailedRow, isExport);
        var adjacentLabel =
                startsAtStep && cursorY == titleBox.getMaxY()
                        ? placeNextToTitle(text.label(), text.remark(), arrowSpan)
                        : Optional.<SequenceLayout.Label>empty();
        if (adjacentLabel.isPresent()) {
            captions.add(
                    new MessageCaption(
                            adjacentLabel.get(),
                            routesOfMessage.stream().map(Route::arrow).toList(),
                            text.details()));
            cursorY += 5;
        } else {
            addCaption(routesOfMessage, text, arrowSpan, senderX);
        }
        double bottomY = cursorY;
        for (var route : routesOfMessage) {
            var points = new ArrayList<Point2D>();
            if (startsAtStep) {
                points.add(point(senderX, titleBox.getMaxY()));
            }
            points.add(point(senderX, cursorY));
            points.addAll(arrowTailPoints(route, cursorY));
            var startTip = startsAtStep ? LineTip.NONE : LineTip.DOT;
            bottomY = Math.max(bottomY, points.getLast().getY());
            switch (route.kind()) {
                case CONNECTED -> openArrows.add(new OpenArrow(route.arrow(), points, startTip));
                case PENDING ->
                        wires.add(
                                new ArrowLine(
                                        route.arrow(),
                                        points,
                                        startTip,
                                        undeliveredTip(route.arrow())));
                case SPLIT ->
                        wires.add(new ArrowLine(route.arrow(), points, startTip, LineTip.DOT));
                case OUTGOING, INCOMING ->
                        wires.add(new ArrowLine(route.arrow(), points, startTip, LineTip.HEAD));
            }
        }
        cursorY = bottomY + 3;
    }

    /// Returns the points that end a message arrow, starting where its horizontal segment ends
    /// on the receiver's side.
    ///
    /// @param segmentY the y coordinate of the horizontal segment
    private List<Point2D> arrowTailPoints(Route route, double segmentY) {
        var arrow = route.arrow();
        double lifelineX = grid.lifelineX(arrow.receiverLane());
        int inwardDirection = grid.directionToCentre(arrow.receiverLane());
        boolean isSelfSend = arrow.senderLane() == arrow.receiverLane();
        if (route.kind() == RouteKind.OUTGOING) {
            return List.of(
                    point(
                            isSelfSend ? lifelineX + inwardDirection * SELF_LOOP_WIDTH : lifelineX,
                            segmentY));
        }
        double turnX = lifelineX + inwardDirection * (isSelfSend ? SELF_LOOP_WIDTH : HOOK_SIZE);
        if (route.kind() != RouteKind.CONNECTED) {
            return List.of(point(turnX, segmentY), point(turnX, segmentY + HOOK_SIZE - 1));
        }
        double trackX = grid.trackX(arrow.receiverLane(), route.trackIndex());
        return isSelfSend
                ? List.of(
                        point(turnX, segmentY),
                        point(turnX, segmentY + 8),
                        point(trackX, segmentY + 8))
                : List.of(point(trackX, segmentY));
    }

    /// Adds the label of a message, and advances `cursorY` to where the message's arrow is drawn
    /// below the label.
    private void addCaption(
            List<Route> routesOfMessage,
            CaptionText text,
            HorizontalSpan arrowSpan,
            double senderX) {
        var arrows = routesOfMessage.stream().map(Route::arrow).toList();
        var label =
                labelPlacer.placeCaption(
                        text.label(),
                        text.remark(),
                        cursorY + 3,
                        arrowSpan,
                        senderX,
                        verticalLineXs(senderX));
        captions.add(new MessageCaption(label, arrows, text.details()));
        cursorY = label.bounds().getMaxY() + 3;
    }

    private static LineTip undeliveredTip(Arrow arrow) {
        return arrow.outcome() == PacketOutcome.DISCARDED
                ? LineTip.CROSS
                : arrow.outcome() == PacketOutcome.REFUSED ? LineTip.BAR : LineTip.RING;
    }

    private static boolean isLost(Arrow arrow) {
        return arrow.outcome() == PacketOutcome.DROPPED;
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
