package dev.ironwright.workbench.trace.sequence;

import static dev.ironwright.diagrams.SequenceLayout.HEADER_HEIGHT;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.diagrams.VisibleSequence;

import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.Optional;

/// The scroll position and zoom factor of a sequence diagram in a pane.
///
/// @param paneWidth the pane's width, in the window's units like `paneHeight`
/// @param scrollX the horizontal scroll position, in the layout's units like `scrollY`
/// @param columns the requested positions of the lifelines, in the window's units
record Viewport(
        SequenceLayout layout,
        double paneWidth,
        double paneHeight,
        double zoomFactor,
        double scrollX,
        double scrollY,
        Optional<SequenceLayout.Columns> columns) {

    /// The thickness of a scroll bar.
    static final double SCROLL_BAR_SIZE = 8;

    private static final double MIN_ZOOM = 0.4;
    private static final double MIN_LEGIBLE_ZOOM = 0.7;
    private static final double MAX_ZOOM = 2.5;

    /// How much of the adjacent rows is shown with a selected one.
    private static final double MAX_CONTEXT_MARGIN = 28;

    static Viewport empty() {
        return new Viewport(
                SequenceLayout.fittedToWidth(VisibleSequence.of(SequenceDiagram.EMPTY), 0),
                0,
                0,
                1,
                0,
                0,
                Optional.empty());
    }

    /// Returns the visible part of the layout.
    Rectangle2D visibleArea() {
        return new Rectangle2D.Double(
                scrollX,
                scrollY,
                paneWidth / zoomFactor,
                Math.max(0, paneHeight / zoomFactor - HEADER_HEIGHT));
    }

    double maxScrollX() {
        return Math.max(0, layout.width() - (paneWidth - SCROLL_BAR_SIZE) / zoomFactor);
    }

    double maxScrollY() {
        return Math.max(0, layout.height() - visibleArea().getHeight());
    }

    Viewport withContent(VisibleSequence visibleSequence, double newWidth, double newHeight) {
        return withContent(visibleSequence, newWidth, newHeight, columns);
    }

    Viewport withContent(
            VisibleSequence visibleSequence,
            double newWidth,
            double newHeight,
            Optional<SequenceLayout.Columns> newColumns) {
        return newColumns.equals(columns)
                        && visibleSequence.equals(layout.visibleSequence())
                        && newWidth == paneWidth
                ? new Viewport(layout, paneWidth, newHeight, zoomFactor, scrollX, scrollY, columns)
                        .scrolledTo(scrollX, scrollY)
                : withNewLayout(visibleSequence, newWidth, newHeight, zoomFactor, newColumns);
    }

    Viewport withZoom(double newZoomFactor) {
        return withNewLayout(
                layout.visibleSequence(),
                paneWidth,
                paneHeight,
                Math.clamp(newZoomFactor, MIN_ZOOM, MAX_ZOOM),
                columns);
    }

    /// Lays the diagram out again, keeping the same row at the top.
    private Viewport withNewLayout(
            VisibleSequence visibleSequence,
            double newWidth,
            double newHeight,
            double newZoom,
            Optional<SequenceLayout.Columns> newColumns) {
        var zoomedColumns =
                newColumns.map(it ->
                        new SequenceLayout.Columns(it.firstX() / newZoom, it.spacing() / newZoom));
        var newLayout =
                SequenceLayout.fittedToWidth(
                        visibleSequence, (newWidth - SCROLL_BAR_SIZE) / newZoom, zoomedColumns);
        int rowIndex = layout.nearestRowAt(scrollY);
        double newScrollY =
                rowIndex < 0 || rowIndex >= newLayout.rowLayouts().size()
                        ? 0
                        : scrollY
                                - layout.rowLayouts().get(rowIndex).topY()
                                + newLayout.rowLayouts().get(rowIndex).topY();
        return new Viewport(newLayout, newWidth, newHeight, newZoom, 0, 0, newColumns)
                .scrolledTo(scrollX, newScrollY);
    }

    Viewport scrolledTo(double newX, double newY) {
        return new Viewport(
                layout,
                paneWidth,
                paneHeight,
                zoomFactor,
                Math.clamp(newX, 0, maxScrollX()),
                Math.clamp(newY, 0, maxScrollY()),
                columns);
    }

    /// Zooms out from the normal size until the whole diagram is visible, but keeps it legible.
    Viewport zoomedToFit() {
        var candidateViewport = withZoom(1);
        while ((candidateViewport.maxScrollY() > 0 || candidateViewport.maxScrollX() > 0.5)
                && candidateViewport.zoomFactor > MIN_LEGIBLE_ZOOM) {
            // Zooming out also unwraps text, so the diagram shrinks faster than the zoom factor.
            double requiredZoom = paneHeight / (HEADER_HEIGHT + candidateViewport.layout.height());
            double zoom = Math.min(0.93 * candidateViewport.zoomFactor, 2 * requiredZoom);
            candidateViewport = withZoom(Math.max(MIN_LEGIBLE_ZOOM, zoom));
        }
        return candidateViewport.scrolledTo(0, 0);
    }

    /// Scrolls as little as possible to show a visible step, giving priority to its title.
    Viewport scrolledToStep(int step) {
        var stepTitle = layout.titleOf(step);
        if (stepTitle.isEmpty()) {
            return this;
        }
        var title = stepTitle.get().bounds();
        var rowBand = layout.rowLayouts().get(layout.rowOf(step));
        var visibleArea = visibleArea();
        double contextMargin =
                Math.clamp(
                        (visibleArea.getHeight() - rowBand.bottomY() + rowBand.topY()) / 2,
                        0,
                        MAX_CONTEXT_MARGIN);
        double newScrollY =
                Math.max(scrollY, rowBand.bottomY() + contextMargin - visibleArea.getHeight());
        newScrollY = Math.min(newScrollY, rowBand.topY() - contextMargin);
        newScrollY = Math.max(newScrollY, title.getMaxY() - visibleArea.getHeight());
        double newScrollX =
                Math.max(scrollX, title.getMaxX() + 2 * SCROLL_BAR_SIZE - visibleArea.getWidth());
        return scrolledTo(
                Math.min(newScrollX, title.getMinX() - layout.gutterWidth() - 3 * SCROLL_BAR_SIZE),
                newScrollY);
    }

    /// Returns the visible step whose title is nearest to a point in its row, or -1 outside the rows.
    int stepAt(double paneX, double paneY) {
        int rowIndex = rowAt(paneY);
        if (rowIndex < 0) {
            return -1;
        }
        double x = paneX / zoomFactor + scrollX;
        return layout.rowLayouts().get(rowIndex).steps().stream()
                .min(
                        Comparator.comparingDouble(it ->
                                Math.abs(it.bounds().getCenterX() - x)
                                        - it.bounds().getWidth() / 2))
                .orElseThrow()
                .row()
                .index();
    }

    private int rowAt(double paneY) {
        double layoutY = paneY / zoomFactor - HEADER_HEIGHT + scrollY;
        int rowIndex = layout.nearestRowAt(layoutY);
        return layoutY < scrollY
                        || rowIndex < 0
                        || layoutY >= layout.rowLayouts().get(rowIndex).bottomY()
                ? -1
                : rowIndex;
    }

    /// Returns the complete text of the message label at a point in the pane.
    Optional<String> captionAt(double paneX, double paneY) {
        int rowIndex = rowAt(paneY);
        if (rowIndex < 0) {
            return Optional.empty();
        }
        return layout.rowLayouts().get(rowIndex).captions().stream()
                .filter(it ->
                        it.label()
                                .bounds()
                                .contains(
                                        paneX / zoomFactor + scrollX,
                                        paneY / zoomFactor - HEADER_HEIGHT + scrollY))
                .map(SequenceLayout.MessageCaption::details)
                .findFirst();
    }
}
