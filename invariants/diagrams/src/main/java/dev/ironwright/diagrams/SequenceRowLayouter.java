package dev.ironwright.diagrams;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.DiagramEvents.EventNote;
import dev.ironwright.diagrams.LabelPlacer.HorizontalSpan;
import dev.ironwright.diagrams.PacketRoutes.Route;
import dev.ironwright.diagrams.PacketRoutes.RouteKind;
import dev.ironwright.diagrams.RowLabels.Anchor;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.DiagramRow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;
import dev.ironwright.diagrams.SequenceLayout.ArrowLine;
import dev.ironwright.diagrams.SequenceLayout.Label;
import dev.ironwright.diagrams.SequenceLayout.LineTip;
import dev.ironwright.diagrams.SequenceLayout.MessageCaption;
import dev.ironwright.diagrams.SequenceLayout.PlacedNote;
import dev.ironwright.diagrams.SequenceLayout.RowLayout;
import dev.ironwright.diagrams.SequenceLayout.StepTitle;
import dev.ironwright.protocols.Values;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lays out the rows of a sequence diagram from top to bottom. A row holds the far ends of split
/// arrows, then the titles of its steps, then a labelled line for each message that they send.
final class SequenceRowLayouter {
    /// The length of the line of a packet that a host has sent to itself and not received.
    private static final double SELF_LOOP_WIDTH = 26;

    /// The distance from a lifeline at which a line ends if it leads to no step.
    private static final double END_DISTANCE = 10;

    /// The vertical distance between horizontal lines.
    private static final double LINE_GAP = 4;

    private static final int MAX_LABEL_LINES_IN_SHARED_ROW = 3;
    private static final int MAX_LABEL_LINES_ON_SCREEN = 8;
    private static final int MAX_LABEL_LINES_IN_EXPORT = 40;

    /// A line that runs down towards a row that is not laid out yet.
    private record OpenArrow(Arrow arrow, List<Point2D> points, LineTip startTip) {
        double currentX() {
            return points.getLast().getX();
        }
    }

    /// A message that a step sends to one or more hosts.
    ///
    /// @param span the extent of its horizontal line
    private record Message(
            StepTitle title, List<Route> routes, CaptionText text, HorizontalSpan span) {
        int senderLane() {
            return routes.getFirst().arrow().senderLane();
        }

        /// Returns a key that is equal for messages whose lines may merge, as replies do.
        List<?> destinations() {
            return Values.map(
                    routes,
                    it ->
                            List.of(
                                    text.label(),
                                    it.arrow().receiverLane(),
                                    it.arrow().endRow(),
                                    it.arrow().outcome(),
                                    it.kind()));
        }
    }

    private final StepRows stepRows;
    private final LaneGrid grid;
    private final PacketRoutes packetRoutes;
    private final DeliveryStatus deliveryStatus;
    private final Map<Integer, DiagramRow> specificationRows = new HashMap<>();
    private final List<OpenArrow> openArrows = new ArrayList<>();
    private final List<MessageCaption> captions = new ArrayList<>();
    private final List<ArrowLine> wires = new ArrayList<>();
    private final List<PlacedNote> notes = new ArrayList<>();
    private final ListMultimap<Integer, EventNote> notesByRow;
    private final boolean isExport;
    private double cursorY;
    private boolean isSharedRow;

    SequenceRowLayouter(
            VisibleSequence visibleSequence, StepRows stepRows, LaneGrid grid, boolean isExport) {
        this.isExport = isExport;
        this.stepRows = stepRows;
        this.grid = grid;
        var sequence = visibleSequence.sequence();
        packetRoutes = new PacketRoutes(sequence, stepRows);
        deliveryStatus = new DeliveryStatus(visibleSequence);
        notesByRow =
                Multimaps.index(
                        sequence.events().notes(),
                        note ->
                                note.laneIndex() < 0
                                        ? stepRows.lastRowUpTo(note.rowIndex())
                                        : stepRows.rowOf(note.rowIndex()));
        sequence.specificationRows().forEach(row -> specificationRows.put(row.index(), row));
    }

    List<RowLayout> layOutRows() {
        return IntStream.range(0, stepRows.rowCount()).mapToObj(this::layOutRow).toList();
    }

    private RowLayout layOutRow(int row) {
        double rowTopY = cursorY;
        captions.clear();
        wires.clear();
        notes.clear();
        var steps = stepRows.stepsIn(row);
        isSharedRow = steps.size() > 1;
        var labels = new RowLabels(labelPlacer());
        var stubs = new ArrayList<Route>();
        for (var step : steps) {
            for (var route : packetRoutes.routesEnteringRow(step.index())) {
                if (isExport || route.kind() == RouteKind.INCOMING || isLost(route.arrow())) {
                    startIncomingArrow(route);
                } else {
                    stubs.add(route);
                }
            }
        }
        boolean hasArrivals = openArrows.stream().anyMatch(it -> endsIn(it, row));
        cursorY += !stubs.isEmpty() ? 11 : hasArrivals ? 6 : 3;

        var titles = placeTitles(steps, labels);
        stubs.forEach(route -> addStub(route.arrow()));
        cursorY = titles.stream().mapToDouble(it -> it.bounds().getMaxY()).max().orElseThrow();
        addMessagesAndNotes(titles.subList(0, steps.size()), notesByRow.get(row), labels);
        for (var route : stubs) {
            var text = CaptionText.atReceiver(route, deliveryStatus);
            var anchors = List.of(anchorAt(route.arrow().receiverLane()));
            labels.placeNextToTitle(text.label(), text.remark(), anchors, verticalLineXs())
                    .ifPresent(it -> addCaption(it, List.of(route), text.details()));
        }
        addNotesAcrossLanes(notesByRow.get(row));
        return new RowLayout(
                rowTopY,
                cursorY,
                titles,
                List.copyOf(captions),
                List.copyOf(wires),
                List.copyOf(notes));
    }

    private LabelPlacer labelPlacer() {
        int maxLines = isSharedRow ? MAX_LABEL_LINES_IN_SHARED_ROW : MAX_LABEL_LINES_ON_SCREEN;
        return new LabelPlacer(grid, isExport ? MAX_LABEL_LINES_IN_EXPORT : maxLines);
    }

    private boolean endsIn(OpenArrow openArrow, int row) {
        return stepRows.rowOf(openArrow.arrow.endRow()) == row;
    }

    /// Places the titles of a row's steps, followed by that of the specification's step, and ends
    /// the lines that lead to them.
    private List<StepTitle> placeTitles(List<DiagramRow> steps, RowLabels labels) {
        var placer = isSharedRow ? new LabelPlacer(grid, 1) : labelPlacer();
        var specificationStep = specificationRows.get(steps.getFirst().index());
        var titles = new ArrayList<StepTitle>();
        double rightX = 0;
        for (var step : steps) {
            var arriving = Values.filter(openArrows, it -> it.arrow.endRow() == step.index());
            // A lost packet ends next to the title, so the title must avoid its line.
            var otherXs =
                    openArrows.stream()
                            .filter(it -> it.arrow.endRow() != step.index() || isLost(it.arrow))
                            .map(OpenArrow::currentX)
                            .toList();
            var label = placer.placeTitle(step, cursorY, titleSpan(step, steps), otherXs);
            var box = widenedToArrows(label.bounds(), arriving, otherXs);
            titles.add(
                    new StepTitle(
                            step,
                            new Label(label.text(), box, label.textRuns()),
                            () -> describeMessages(step)));
            var area = (Rectangle2D) box.clone();
            for (var openArrow : arriving) {
                finishArrow(openArrow, box);
                area.add(openArrow.currentX(), box.getCenterY());
            }
            labels.addTitle(step.laneIndex(), area);
            rightX = area.getMaxX();
        }
        int row = stepRows.rowOf(steps.getFirst().index());
        openArrows.removeIf(it -> endsIn(it, row));
        if (specificationStep != null) {
            var span = new HorizontalSpan(rightX + END_DISTANCE, placer.pageSpan().right());
            var label = placer.placeTitle(specificationStep, cursorY, span, verticalLineXs());
            titles.add(new StepTitle(specificationStep, label, () -> ""));
            labels.addTitle(specificationStep.laneIndex(), label.bounds());
        }
        return List.copyOf(titles);
    }

    /// Returns the room for a title, which ends halfway to the next title on either side.
    private HorizontalSpan titleSpan(DiagramRow step, List<DiagramRow> steps) {
        double left = labelPlacer().pageSpan().left();
        double right = labelPlacer().pageSpan().right();
        var specificationStep = specificationRows.get(step.index());
        if (specificationStep != null) {
            right = grid.lifelineX(specificationStep.laneIndex()) - grid.laneSpacing() / 2;
        }
        for (var other : steps) {
            double x = (grid.lifelineX(step.laneIndex()) + grid.lifelineX(other.laneIndex())) / 2;
            if (other.laneIndex() < step.laneIndex()) {
                left = Math.max(left, x + 2);
            } else if (other.laneIndex() > step.laneIndex()) {
                right = Math.min(right, x - 2);
            }
        }
        return new HorizontalSpan(left, right);
    }

    /// Widens a title's box to the tracks of its packets, unless another line is in between.
    private static Rectangle2D widenedToArrows(
            Rectangle2D title, List<OpenArrow> arriving, List<Double> otherXs) {
        var box = (Rectangle2D) title.clone();
        for (var openArrow : arriving) {
            double x = openArrow.currentX();
            if (otherXs.stream().noneMatch(it -> (it - x) * (it - title.getCenterX()) <= 0)) {
                box.add(x - 4, title.getCenterY());
                box.add(x + 4, title.getCenterY());
            }
        }
        return box;
    }

    private void finishArrow(OpenArrow openArrow, Rectangle2D box) {
        var points = new ArrayList<>(openArrow.points);
        double x = openArrow.currentX();
        boolean isLost = isLost(openArrow.arrow);
        if (!isLost && box.getMinX() < x && x < box.getMaxX()) {
            points.add(point(x, box.getY()));
        } else {
            points.add(point(x, box.getCenterY()));
            if (!isLost) {
                points.add(point(Math.clamp(x, box.getMinX(), box.getMaxX()), box.getCenterY()));
            }
        }
        var endTip = isLost ? LineTip.CROSS : LineTip.HEAD;
        wires.add(new ArrowLine(openArrow.arrow, points, openArrow.startTip, endTip));
    }

    /// Adds the receiving end of a split arrow, directly above the titles.
    private void addStub(Arrow arrow) {
        double x = grid.lifelineX(arrow.receiverLane());
        var points = List.of(point(x, cursorY - 9), point(x, cursorY));
        wires.add(new ArrowLine(arrow, points, LineTip.DOT, LineTip.HEAD));
    }

    /// Returns the complete messages that a step sends and receives.
    private String describeMessages(DiagramRow step) {
        var sent =
                packetRoutes.routesLeavingRow(step.index()).stream()
                        .map(it -> "sends " + CaptionText.detailsAtSender(it, deliveryStatus));
        var received =
                packetRoutes.routesEndingAt(step.index()).stream()
                        .map(it -> CaptionText.atReceiver(it, deliveryStatus).details())
                        .map(it -> step.laneIndex() < 0 ? it : "receives " + it);
        return Stream.concat(sent, received).distinct().collect(Collectors.joining("; "));
    }

    /// Returns the x coordinates of the vertical lines that text must avoid at the current height.
    private List<Double> verticalLineXs() {
        return openArrows.stream()
                .map(OpenArrow::currentX)
                .collect(Collectors.toCollection(ArrayList::new));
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
                                + grid.directionToCentre(arrow.senderLane()) * END_DISTANCE;
        var text = CaptionText.atReceiver(route, deliveryStatus);
        var span = new HorizontalSpan(startX, startX).extendedTo(receiverX);
        var placer = labelPlacer();
        var freeSpans = placer.freeSpans(verticalLineXs(), List.of());
        var label =
                placer.placeCaption(
                                text.label(), text.remark(), cursorY + 2, span, startX, freeSpans)
                        .orElseThrow();
        addCaption(label, List.of(route), text.details());
        cursorY = label.bounds().getMaxY() + 3;

        var start = point(startX, cursorY);
        if (isLost(arrow)) {
            var end = point(receiverX + inwardDirection * END_DISTANCE, cursorY);
            wires.add(new ArrowLine(arrow, List.of(start, end), LineTip.DOT, LineTip.CROSS));
        } else {
            var points = List.of(start, point(receiverX, cursorY));
            openArrows.add(new OpenArrow(arrow, points, LineTip.DOT));
        }
        cursorY += LINE_GAP;
    }

    /// Adds the first message of each step, then the second of each, and so on. The notes about
    /// hosts share the room of the first labels.
    private void addMessagesAndNotes(
            List<StepTitle> titles, List<EventNote> rowNotes, RowLabels labels) {
        var messagesByStep = Values.map(titles, this::messagesOf);
        int tierCount = messagesByStep.stream().mapToInt(List::size).max().orElseThrow();
        for (int tier = 0; tier < Math.max(1, tierCount); tier++) {
            var messages = new ArrayList<Message>();
            for (var stepMessages : messagesByStep) {
                stepMessages.stream().skip(tier).findFirst().ifPresent(messages::add);
            }
            var lineXs = verticalLineXs();
            messages.forEach(it -> lineXs.add(grid.lifelineX(it.senderLane())));
            double topY = cursorY + (tier == 0 ? 2 : 3);
            labels.startBand(topY);
            // Notes come first, because only their position identifies their host.
            if (tier == 0) {
                rowNotes.stream()
                        .filter(note -> note.laneIndex() >= 0)
                        .forEach(note -> addHostNote(note, labels, lineXs));
            }
            // Equal messages, such as the replies to a broadcast, are labelled once.
            for (var equal : Multimaps.index(messages, it -> it.text.label()).asMap().values()) {
                addLabel(List.copyOf(equal), tier == 0, labels, lineXs);
            }

            if (labels.bottomY() > topY) {
                cursorY = labels.bottomY() - (messages.isEmpty() ? 0 : 2);
            }
            addLines(messages);
        }
        cursorY += tierCount == 0 ? 2 : 3;
    }

    private List<Message> messagesOf(StepTitle title) {
        int step = title.row().index();
        var messages = new ArrayList<Message>();
        for (var routes :
                isExport
                        ? packetRoutes.routesLeavingRow(step)
                        : packetRoutes.bundlesLeavingRow(step)) {
            double senderX = grid.lifelineX(routes.getFirst().arrow().senderLane());
            var span = new HorizontalSpan(senderX, senderX);
            for (var route : routes) {
                span = span.extendedTo(endX(route));
            }
            var text = CaptionText.atSender(routes, deliveryStatus, isExport);
            messages.add(new Message(title, routes, text, span));
        }
        return messages;
    }

    /// Adds one label for equal messages. In a pane, a remark is omitted if it would need more
    /// height, because the ends of the lines and the details of the step report the same.
    private void addLabel(
            List<Message> messages, boolean isFirst, RowLabels labels, List<Double> lineXs) {
        var label = messages.getFirst().text.label();
        var remarks = messages.stream().map(it -> it.text.remark()).distinct().toList();
        var remark = remarks.size() == 1 ? remarks.getFirst() : "";
        var anchors = Values.map(messages, it -> new Anchor(it.senderLane(), it.span));
        var placed = Optional.<Label>empty();
        if (isFirst) {
            placed = labels.placeNextToTitle(label, remark, anchors, verticalLineXs());
            if (placed.isEmpty() && !isExport && !remark.isEmpty()) {
                placed = labels.placeNextToTitle(label, "", anchors, verticalLineXs());
            }
        }
        // In a shared row, only the distance to its sender identifies a label's line.
        var bandAnchors =
                isSharedRow ? Values.map(messages, it -> anchorAt(it.senderLane())) : anchors;
        addCaption(
                placed.orElseGet(() ->
                        labels.placeInBand(label, isSharedRow ? "" : remark, bandAnchors, lineXs)),
                messages.stream().flatMap(it -> it.routes.stream()).toList(),
                messages.stream()
                        .map(it -> it.text.details())
                        .distinct()
                        .collect(Collectors.joining("\n")));
    }

    private void addCaption(Label label, List<Route> routes, String details) {
        captions.add(new MessageCaption(label, Values.map(routes, Route::arrow), details));
    }

    private Anchor anchorAt(int laneIndex) {
        double x = grid.lifelineX(laneIndex);
        double reach = grid.laneSpacing() / 2;
        return new Anchor(laneIndex, new HorizontalSpan(x - reach, x + reach));
    }

    private void addHostNote(EventNote note, RowLabels labels, List<Double> lineXs) {
        var text = isExport ? note.text() : note.briefText();
        var anchors = List.of(anchorAt(note.laneIndex()));
        var label =
                labels.placeNextToTitle(text, "", anchors, verticalLineXs())
                        .orElseGet(() -> labels.placeInBand(text, "", anchors, lineXs));
        notes.add(new PlacedNote(note, label));
    }

    private void addNotesAcrossLanes(List<EventNote> rowNotes) {
        var placer = labelPlacer();
        var wideNotes = Values.filter(rowNotes, note -> note.laneIndex() < 0);
        for (var note : wideNotes) {
            var title = new DiagramRow(note.rowIndex(), -1, note.text());
            var label = placer.placeTitle(title, cursorY + 1, placer.pageSpan(), verticalLineXs());
            notes.add(new PlacedNote(note, label));
            cursorY = label.bounds().getMaxY() + 3;
        }
        if (isExport && !wideNotes.isEmpty()) {
            cursorY += SequenceLayout.REPEATED_NAMES_HEIGHT;
        }
    }

    /// Adds the horizontal lines of some messages. Each takes the highest level at which it
    /// overlaps no other, and short lines come first, so that long ones pass below their steps.
    private void addLines(List<Message> messages) {
        var levels = new ArrayList<List<HorizontalSpan>>();
        var buses =
                new ArrayList<>(Multimaps.index(messages, Message::destinations).asMap().values());
        buses.sort(Comparator.comparingDouble(bus -> spanOf(bus).width()));
        for (var bus : buses) {
            var span = spanOf(bus);
            int level = 0;
            while (level < levels.size()
                    && levels.get(level).stream().anyMatch(it -> it.isNear(span, LINE_GAP + 1))) {
                level++;
            }
            if (level == levels.size()) {
                levels.add(new ArrayList<>());
            }
            levels.get(level).add(span);
            for (var message : bus) {
                addLine(message, cursorY + (level + 1) * LINE_GAP);
            }
        }
        cursorY += levels.size() * LINE_GAP;
    }

    private static HorizontalSpan spanOf(Collection<Message> messages) {
        return messages.stream()
                .map(Message::span)
                .reduce((one, other) -> one.extendedTo(other.left()).extendedTo(other.right()))
                .orElseThrow();
    }

    private void addLine(Message message, double y) {
        double senderX = grid.lifelineX(message.senderLane());
        boolean startsAtStep = message.senderLane() == message.title.row().laneIndex();
        var startTip = startsAtStep ? LineTip.NONE : LineTip.DOT;
        for (var route : message.routes) {
            var points = new ArrayList<Point2D>();
            if (startsAtStep) {
                points.add(point(senderX, message.title.bounds().getMaxY()));
            }
            points.add(point(senderX, y));
            points.add(point(endX(route), y));
            if (route.kind() == RouteKind.CONNECTED) {
                openArrows.add(new OpenArrow(route.arrow(), points, startTip));
            } else {
                wires.add(new ArrowLine(route.arrow(), points, startTip, endTip(route)));
            }
        }
    }

    /// Returns where the horizontal line of an arrow ends, on the receiver's side.
    private double endX(Route route) {
        int lane = route.arrow().receiverLane();
        int towardsSender = Integer.signum(route.arrow().senderLane() - lane);
        if (route.kind() == RouteKind.CONNECTED) {
            return grid.trackX(lane, route.trackIndex());
        }
        if (towardsSender == 0) {
            return grid.lifelineX(lane) + grid.directionToCentre(lane) * SELF_LOOP_WIDTH;
        }
        return grid.lifelineX(lane)
                + (route.kind() == RouteKind.OUTGOING ? 0 : towardsSender * END_DISTANCE);
    }

    private static LineTip endTip(Route route) {
        return switch (route.kind()) {
            case CONNECTED, OUTGOING, INCOMING -> LineTip.HEAD;
            case SPLIT -> LineTip.DOT;
            case PENDING ->
                    switch (route.arrow().outcome()) {
                        case DISCARDED -> LineTip.CROSS;
                        case REFUSED -> LineTip.BAR;
                        default -> LineTip.RING;
                    };
        };
    }

    private static boolean isLost(Arrow arrow) {
        return arrow.outcome() == PacketOutcome.DROPPED;
    }

    private static Point2D point(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
