package dev.ironwright.workbench.trace.sequence;

import static dev.ironwright.invariants.report.diagram.SequenceLayout.HEADER;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.SequenceLayout;
import dev.ironwright.invariants.report.diagram.SequenceLayout.Label;
import dev.ironwright.invariants.report.diagram.VisibleSequence;

import java.awt.geom.Rectangle2D;
import java.util.Optional;

/// The scroll position and zoom factor of a sequence diagram in a pane.
///
/// @param width the pane's width, in the window's units like `height`
/// @param x the horizontal scroll position, in the layout's units like `y`
record Viewport(
        SequenceLayout layout, double width, double height, double zoom, double x, double y) {

    /// The thickness of a scroll bar.
    static final double SCROLL_BAR_SIZE = 8;

    private static final double MIN_ZOOM = 0.4;
    private static final double MAX_ZOOM = 2.5;

    /// How much of the adjacent rows is shown with a selected one.
    private static final double CONTEXT = 48;

    static Viewport empty() {
        return new Viewport(
                SequenceLayout.fitting(VisibleSequence.of(Sequence.EMPTY), 0), 0, 0, 1, 0, 0);
    }

    /// Returns the visible part of the layout.
    Rectangle2D area() {
        return new Rectangle2D.Double(x, y, width / zoom, Math.max(0, height / zoom - HEADER));
    }

    double maxX() {
        return Math.max(0, layout.width() - (width - SCROLL_BAR_SIZE) / zoom);
    }

    double maxY() {
        return Math.max(0, layout.height() - area().getHeight());
    }

    Viewport withContent(VisibleSequence content, double newWidth, double newHeight) {
        return content.equals(layout.content()) && newWidth == width
                ? new Viewport(layout, width, newHeight, zoom, x, y).scrolledTo(x, y)
                : withNewLayout(content, newWidth, newHeight, zoom);
    }

    Viewport withZoom(double factor) {
        return withNewLayout(
                layout.content(), width, height, Math.clamp(factor, MIN_ZOOM, MAX_ZOOM));
    }

    /// Lays the diagram out again, keeping the same row at the top.
    private Viewport withNewLayout(
            VisibleSequence content, double newWidth, double newHeight, double newZoom) {
        var next = SequenceLayout.fitting(content, (newWidth - SCROLL_BAR_SIZE) / newZoom);
        int row = layout.rowNear(y);
        double top =
                row < 0 || row >= next.bands().size()
                        ? 0
                        : y - layout.bands().get(row).top() + next.bands().get(row).top();
        return new Viewport(next, newWidth, newHeight, newZoom, 0, 0).scrolledTo(x, top);
    }

    Viewport scrolledTo(double newX, double newY) {
        return new Viewport(
                layout,
                width,
                height,
                zoom,
                Math.clamp(newX, 0, maxX()),
                Math.clamp(newY, 0, maxY()));
    }

    /// Zooms out from the normal size until the whole diagram is visible, or as far as possible.
    Viewport zoomedToFit() {
        var candidate = withZoom(1);
        while ((candidate.maxY() > 0 || candidate.maxX() > 0.5) && candidate.zoom > MIN_ZOOM) {
            // Zooming out also unwraps text, so the diagram shrinks faster than the zoom factor.
            double requiredZoom = height / (HEADER + candidate.layout.height());
            candidate = withZoom(Math.min(0.93 * candidate.zoom, 2 * requiredZoom));
        }
        return candidate.scrolledTo(0, 0);
    }

    /// Scrolls as little as possible to show a row, giving priority to its title.
    Viewport scrolledToRow(int row) {
        if (row < 0 || row >= layout.bands().size()) {
            return this;
        }
        var band = layout.bands().get(row);
        var area = area();
        double context =
                Math.clamp((area.getHeight() - band.bottom() + band.top()) / 2, 0, CONTEXT);
        double top = Math.max(y, band.bottom() + context - area.getHeight());
        top = Math.min(top, band.top() - context);
        top = Math.max(top, band.box().getMaxY() - area.getHeight());
        double left = Math.max(x, band.box().getMaxX() + 2 * SCROLL_BAR_SIZE - area.getWidth());
        return scrolledTo(
                Math.min(left, band.box().getMinX() - layout.gutter() - 3 * SCROLL_BAR_SIZE), top);
    }

    /// Returns the row at a height in the pane, or -1 if there is none.
    int rowAt(double paneY) {
        double layoutY = paneY / zoom - HEADER + y;
        int row = layout.rowNear(layoutY);
        return layoutY < y || row < 0 || layoutY >= layout.bands().get(row).bottom() ? -1 : row;
    }

    /// Returns the complete text of the message label at a point in the pane.
    Optional<String> captionAt(double paneX, double paneY) {
        int row = rowAt(paneY);
        if (row < 0) {
            return Optional.empty();
        }
        return layout.bands().get(row).captions().stream()
                .map(SequenceLayout.Caption::label)
                .filter(it -> it.bounds().contains(paneX / zoom + x, paneY / zoom - HEADER + y))
                .map(Label::text)
                .findFirst();
    }
}
