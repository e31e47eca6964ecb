package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;
import dev.ironwright.invariants.report.diagram.Sequence.Row;

import java.awt.Color;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.stream.Stream;

/// Renders a complete sequence diagram for export.
final class SequenceDrawing implements Drawing {

    /// The height of the hosts' names, and of each step below.
    static final double HEAD = 38;

    static final double ROW = 50;

    private static final double GUTTER = 42;
    private static final double NARROWEST_LANE = 120;
    private static final double WIDEST_LANE = 260;
    private static final double HALF_BOX = 12;

    /// What a letter of the sizes below takes at most, mostly.
    private static final double LETTER = 6.6;

    private static final Color INK = new Color(0x24292f);
    private static final Color MUTED = new Color(0x57606a);
    private static final Color FAULT = new Color(0xcf222e);
    private static final List<Color> ROLES =
            Stream.of(0x0969da, 0x8250df, 0x1a7f37, 0xbf5700, 0x0e7490, 0xbf3989)
                    .map(Color::new)
                    .toList();

    private final Sequence sequence;
    private final double lane;

    SequenceDrawing(Sequence sequence) {
        this.sequence = sequence;
        double longest =
                Stream.concat(
                                sequence.rows().stream()
                                        .filter(row -> row.lane() >= 0)
                                        .map(Row::title),
                                sequence.arrows().stream().map(Arrow::label))
                        .mapToDouble(text -> TextWidth.inLetters(text) * LETTER + 28)
                        .max()
                        .orElse(0);
        lane = Math.clamp(longest, NARROWEST_LANE, WIDEST_LANE);
    }

    @Override
    public double width() {
        return GUTTER + Math.max(2, sequence.lanes().size()) * lane;
    }

    @Override
    public double height() {
        return HEAD + (sequence.rows().size() + 0.7) * ROW;
    }

    @Override
    public void on(Pen pen) {
        for (int i = 0; i < sequence.lanes().size(); i++) {
            pen.line(at(x(i), HEAD), at(x(i), height()), 1.5, false, pale(colour(i), 0.35));
            var name = sequence.lanes().get(i).name();
            pen.text(
                    cut(name, lane),
                    at(x(i), HEAD / 2),
                    new Pen.Type(13, true, 0.5, colour(i)),
                    name);
        }
        sequence.arrows().forEach(arrow -> arrow(pen, arrow));
        sequence.arrows().forEach(arrow -> label(pen, arrow));
        sequence.rows().forEach(row -> row(pen, row));
        sequence.loop().ifPresent(first -> loop(pen, first));
    }

    private void row(Pen pen, Row row) {
        double y = y(row.index());
        pen.text(
                String.valueOf(TraceTree.number(row.index())),
                at(GUTTER - 12, y),
                new Pen.Type(11, false, 1, MUTED),
                String.valueOf(TraceTree.number(row.index())));
        if (row.lane() < 0) {
            pen.text(row.title(), at(GUTTER, y), new Pen.Type(11, false, 0, MUTED), row.title());
            return;
        }
        var title = cut(row.title(), lane - 14);
        double width = TextWidth.inLetters(title) * LETTER + 14;
        var colour = colour(row.lane());
        pen.box(
                new Pen.Bounds(x(row.lane()) - width / 2, y - HALF_BOX, width, 2 * HALF_BOX),
                pale(colour, 0.14),
                pale(colour, 0.7));
        pen.text(title, at(x(row.lane()), y), new Pen.Type(11.5, true, 0.5, INK), row.title());
    }

    /// Where the last step leads back to.
    private void loop(Pen pen, int first) {
        double x = 8;
        double last = y(sequence.rows().size() - 1.0);
        pen.line(at(x, last), at(x, y(first)), 1.5, false, FAULT);
        pen.line(at(x, last), at(x + 8, last), 1.5, false, FAULT);
        head(pen, at(x, y(first)), at(x + 8, y(first)), FAULT);
    }

    private void arrow(Pen pen, Arrow arrow) {
        var from = start(arrow);
        var to = end(arrow);
        var colour = arrow.fate() == Fate.DROPPED ? FAULT : MUTED;
        boolean dashed = arrow.fate() != Fate.RECEIVED && arrow.fate() != Fate.WRITTEN;
        pen.line(from, to, 1.2, dashed, colour);
        if (arrow.fate() == Fate.DROPPED) {
            pen.line(
                    at(to.getX() - 5, to.getY() - 5),
                    at(to.getX() + 5, to.getY() + 5),
                    2,
                    false,
                    FAULT);
            pen.line(
                    at(to.getX() - 5, to.getY() + 5),
                    at(to.getX() + 5, to.getY() - 5),
                    2,
                    false,
                    FAULT);
        } else {
            head(pen, from, to, colour);
        }
    }

    private static void head(Pen pen, Point2D from, Point2D to, Color colour) {
        double angle = Math.atan2(to.getY() - from.getY(), to.getX() - from.getX());
        pen.shape(
                List.of(
                        to,
                        at(
                                to.getX() - 8 * Math.cos(angle - 0.42),
                                to.getY() - 8 * Math.sin(angle - 0.42)),
                        at(
                                to.getX() - 8 * Math.cos(angle + 0.42),
                                to.getY() - 8 * Math.sin(angle + 0.42))),
                colour);
    }

    private Point2D start(Arrow arrow) {
        double aside = arrow.from() == arrow.to() ? lane * 0.3 : 0;
        double y = y(arrow.sentAt());
        return arrow.fate() == Fate.WRITTEN
                ? at(x(arrow.from()) + Math.copySign(lane / 2 - 6, arrow.to() - arrow.from()), y)
                : at(x(arrow.from()) + aside, y + HALF_BOX);
    }

    private Point2D end(Arrow arrow) {
        double aside = arrow.from() == arrow.to() ? lane * 0.3 : 0;
        double from = x(arrow.from()) + aside;
        double to = x(arrow.to()) + aside;
        return switch (arrow.fate()) {
            case RECEIVED, READ ->
                    at(to, y(Math.max(arrow.endsAt(), arrow.sentAt() + 1)) - HALF_BOX - 1);
            case DROPPED -> at((from + to) / 2, y(arrow.endsAt()));
            case PENDING -> at(from + (to - from) * 0.3, y(arrow.sentAt()) + ROW * 0.8);
            case WRITTEN -> at(to, y(arrow.sentAt()));
        };
    }

    /// What a packet says stands above the step that it leads to. What never arrives says it in
    /// the state.
    private void label(Pen pen, Arrow arrow) {
        if (arrow.fate() == Fate.PENDING) {
            return;
        }
        var from = start(arrow);
        var to = end(arrow);
        double down = to.getY() - from.getY();
        double part =
                arrow.fate() == Fate.WRITTEN ? 0.5 : 1 - Math.min(0.5, 13 / Math.max(down, 1));
        var text = cut(arrow.label(), lane * 1.5);
        double width = TextWidth.inLetters(text) * LETTER * 0.95 + 8;
        double x = from.getX() + (to.getX() - from.getX()) * part;
        double middle =
                Math.clamp(
                        x, GUTTER + width / 2, Math.max(GUTTER + width / 2, width() - width / 2));
        double y = from.getY() + down * part;
        pen.box(new Pen.Bounds(middle - width / 2, y - 8, width, 16), Color.WHITE, Color.WHITE);
        pen.text(text, at(middle, y), new Pen.Type(10.5, false, 0.5, MUTED), arrow.label());
    }

    /// The middle of a host's lane.
    double x(int place) {
        return GUTTER + lane * (place + 0.5);
    }

    private static double y(double row) {
        return HEAD + ROW * (row + 0.5);
    }

    private Color colour(int place) {
        return ROLES.get(Math.floorMod(sequence.lanes().get(place).role(), ROLES.size()));
    }

    private static Color pale(Color colour, double strength) {
        return new Color(
                mixed(colour.getRed(), strength),
                mixed(colour.getGreen(), strength),
                mixed(colour.getBlue(), strength));
    }

    private static int mixed(int value, double strength) {
        return (int) Math.round(255 + (value - 255) * strength);
    }

    private static String cut(String text, double width) {
        int most = (int) (width / LETTER);
        var line = text.replaceAll("\\R", " ");
        return line.length() <= most ? line : line.substring(0, Math.max(1, most - 1)) + "…";
    }

    private static Point2D at(double x, double y) {
        return new Point2D.Double(x, y);
    }
}
