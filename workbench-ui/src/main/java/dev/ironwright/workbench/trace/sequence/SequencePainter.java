package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.workbench.theme.Fonts;
import dev.ironwright.workbench.theme.Palette;

import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.TextAlignment;

import java.util.Comparator;
import java.util.List;

/// Paints the visible part of a sequence diagram on a canvas.
final class SequencePainter {

    private static final int MOST_PASSING = 12;
    private static final String DIFFERENT = "first difference";

    /// Orange, in every theme.
    private static final int DIVERGENCE = 3;

    private final GraphicsContext g;
    private final Palette colours;
    private final Geometry geometry;
    private final CondensedSequence condensed;
    private final Sequence sequence;
    private final int selected;
    private final boolean failing;
    private final LabelPlacement labelling = new LabelPlacement();

    /// @param selected the selected row; -1 when it is not shown
    /// @param failing true when the last row is an error rather than a goal
    SequencePainter(
            GraphicsContext g,
            Palette colours,
            Geometry geometry,
            CondensedSequence condensed,
            int selected,
            boolean failing) {
        this.g = g;
        this.colours = colours;
        this.geometry = geometry;
        this.condensed = condensed;
        this.sequence = condensed.sequence();
        this.selected = selected;
        this.failing = failing;
    }

    /// @param divergence the first row that is not as in another diagram; -1 when there is none
    void paint(int divergence) {
        g.setFill(colours.surface());
        g.fillRect(0, 0, geometry.width(), geometry.height());
        g.setTextBaseline(VPos.CENTER);
        var loop = new LoopPainter(g, colours, geometry, condensed);
        loop.paintBand();
        bands();
        lanes();
        divergence(divergence);
        var arrows = new ArrowPainter(g, colours, geometry, sequence, selected, labelling);
        var visible = visible(arrows);
        visible.forEach(arrows::paintLine);
        sequence.rows().stream().filter(this::visible).forEach(this::row);
        sequence.beside().stream().filter(this::visible).forEach(this::box);
        numbers();
        loop.paintReturn(labelling);
        // The selected step's labels choose their places first.
        visible.stream()
                .sorted(Comparator.comparing(arrow -> !arrows.near(arrow)))
                .forEach(arrows::paintLabel);
        heads();
    }

    private boolean visible(Row row) {
        double y = geometry.y(row.index());
        return y > -geometry.rowHeight() && y < geometry.height() + geometry.rowHeight();
    }

    /// The arrows to paint. Of those that only pass through, a long trace has more than one can
    /// follow.
    private List<Arrow> visible(ArrowPainter arrows) {
        var all = sequence.arrows().stream().filter(this::visible).toList();
        var passing = all.stream().filter(it -> passes(it) && !arrows.near(it)).count();
        return passing <= MOST_PASSING
                ? all
                : all.stream().filter(it -> !passes(it) || arrows.near(it)).toList();
    }

    /// True of an arrow that neither begins nor ends in sight.
    private boolean passes(Arrow arrow) {
        return geometry.y(arrow.sentAt()) < Geometry.HEAD
                && geometry.y(arrow.endsAt()) > geometry.height();
    }

    private boolean visible(Arrow arrow) {
        double left = Math.min(geometry.x(arrow.from()), geometry.x(arrow.to()));
        double right = Math.max(geometry.x(arrow.from()), geometry.x(arrow.to()));
        return geometry.y(arrow.endsAt()) > 0
                && geometry.y(arrow.sentAt()) < geometry.height()
                && right > Geometry.GUTTER
                && left < geometry.width();
    }

    private void bands() {
        int last = sequence.rows().size() - 1;
        if (failing && last >= 0) {
            band(last, geometry.width());
        }
        if (selected >= 0 && selected <= last) {
            band(selected, geometry.width());
        }
    }

    private Color marking() {
        return isFailing(selected) ? colours.danger() : colours.accent();
    }

    private boolean isFailing(int row) {
        return failing && row == sequence.rows().size() - 1;
    }

    /// What a row is painted on.
    private Color behind(int row) {
        if (row == selected) {
            return colours.over(marking(), 0.18);
        }
        if (isFailing(row)) {
            return colours.over(colours.danger(), 0.12);
        }
        return row > sequence.loop().orElse(row)
                ? colours.over(colours.danger(), LoopPainter.SHADE)
                : colours.surface();
    }

    /// A line above the first step that the other diagram does not have.
    private void divergence(int divergence) {
        if (divergence < 0) {
            return;
        }
        var colour = colours.lane(DIVERGENCE);
        double y = Math.round(geometry.y(divergence - 0.5)) + 0.5;
        g.setStroke(colour);
        g.setLineWidth(1.5);
        g.setLineDashes(6, 4);
        g.strokeLine(0, y, geometry.width(), y);
        g.setLineDashes();
        var font = Fonts.strong(11);
        double width = CanvasText.width(DIFFERENT, font) + 12;
        double x = geometry.width() - width - 14;
        labelling.occupy(x, y - 8, width, 16);
        g.setFill(colour);
        g.fillRoundRect(x, y - 8, width, 16, 8, 8);
        g.setFont(font);
        g.setFill(colours.surface());
        g.setTextAlign(TextAlignment.LEFT);
        g.fillText(DIFFERENT, x + 6, y);
    }

    private void band(int row, double width) {
        g.setFill(behind(row));
        g.fillRect(0, geometry.y(row - 0.5), width, geometry.rowHeight());
    }

    private void lanes() {
        g.setLineWidth(1.5);
        for (int i = 0; i < sequence.lanes().size(); i++) {
            double x = Math.round(geometry.x(i)) + 0.5;
            g.setStroke(colours.over(colours.lane(sequence.lanes().get(i).role()), 0.35));
            g.strokeLine(x, Geometry.HEAD, x, geometry.height());
        }
    }

    /// They stay where they are, over lanes that are scrolled away.
    private void numbers() {
        boolean scrolled = geometry.scrollX() > 0;
        if (scrolled) {
            labelling.occupy(0, 0, Geometry.GUTTER, geometry.height());
            g.setFill(colours.surface());
            g.fillRect(0, 0, Geometry.GUTTER, geometry.height());
        }
        g.setTextAlign(TextAlignment.RIGHT);
        for (var row : sequence.rows().stream().filter(this::visible).toList()) {
            int index = row.index();
            if (scrolled) {
                band(index, Geometry.GUTTER);
            }
            if (index == selected) {
                g.setFill(marking());
                g.fillRect(0, geometry.y(selected - 0.5), 3, geometry.rowHeight());
            }
            g.setFont(index == selected ? Fonts.strong(11) : Fonts.text(11));
            g.setFill(isFailing(index) ? colours.danger() : colours.muted());
            g.fillText(
                    String.valueOf(TraceTree.number(condensed.step(index))),
                    Geometry.GUTTER - 10,
                    geometry.y(index));
        }
    }

    private void row(Row row) {
        if (row.lane() >= 0) {
            box(row);
        } else {
            beside(row);
        }
    }

    /// A title that belongs to no lane interrupts those that it crosses.
    private void beside(Row row) {
        double x = Geometry.GUTTER + 4;
        double y = geometry.y(row.index());
        var font = Fonts.text(11);
        double width = CanvasText.width(row.title(), font);
        g.setFont(font);
        g.setFill(behind(row.index()));
        g.fillRect(x - 3, y - 8, width + 6, 16);
        g.setTextAlign(TextAlignment.LEFT);
        g.setFill(colours.muted());
        g.fillText(row.title(), x, y);
        labelling.occupy(x, y - 8, width, 16);
    }

    /// A box may be wider than its lane where no other stands beside it.
    private double room() {
        return sequence.beside().isEmpty() ? geometry.room() : geometry.laneWidth();
    }

    private void box(Row row) {
        var font = Fonts.strong(11.5 * Math.min(geometry.zoom(), 1.3));
        var title = CanvasText.cut(row.title(), font, room() - 14);
        double width = CanvasText.width(title, font) + 12;
        double x = geometry.left(row.lane(), width);
        double y = geometry.y(row.index()) - geometry.halfBox();
        labelling.occupy(x, y, width, 2 * geometry.halfBox());
        var role = colours.lane(sequence.lanes().get(row.lane()).role());
        var colour = isFailing(row.index()) ? colours.danger() : role;
        g.setFill(colours.over(colour, row.index() == selected ? 0.28 : 0.14));
        g.fillRoundRect(x, y, width, 2 * geometry.halfBox(), 8, 8);
        g.setStroke(colours.over(colour, row.index() == selected ? 1 : 0.7));
        g.setLineWidth(row.index() == selected ? 1.8 : 1.1);
        g.strokeRoundRect(x, y, width, 2 * geometry.halfBox(), 8, 8);
        g.setFont(font);
        g.setFill(colours.text());
        g.setTextAlign(TextAlignment.CENTER);
        g.fillText(title, x + width / 2, geometry.y(row.index()));
    }

    private void heads() {
        g.setFill(colours.band());
        g.fillRect(0, 0, geometry.width(), Geometry.HEAD);
        g.setStroke(colours.line());
        g.setLineWidth(1);
        g.strokeLine(0, Geometry.HEAD - 0.5, geometry.width(), Geometry.HEAD - 0.5);
        g.setTextAlign(TextAlignment.CENTER);
        for (int i = 0; i < sequence.lanes().size(); i++) {
            var lane = sequence.lanes().get(i);
            var font = Fonts.strong(12);
            g.setFont(font);
            g.setFill(colours.lane(lane.role()));
            g.fillText(
                    CanvasText.cutName(lane.name(), font, geometry.laneWidth() - 8),
                    geometry.x(i),
                    Geometry.HEAD / 2);
        }
    }
}
