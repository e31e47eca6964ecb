package dev.ironwright.workbench.trace.sequence;

import static dev.ironwright.diagrams.SequenceLayout.HEADER_HEIGHT;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.diagrams.VisibleSequence;

import java.awt.geom.Rectangle2D;
import java.util.Optional;

/// The scroll position and zoom factor of a sequence diagram in a pane.
///
/// @param paneWidth the pane's width, in the window's units like `paneHeight`
/// @param scrollX the horizontal scroll position, in the layout's units like `scrollY`
/// @param options the layout's options, with columns in the window's units
record Viewport(
        SequenceLayout layout,
        double paneWidth,
        double paneHeight,
        double zoomFactor,
        double scrollX,
        double scrollY,
        SequenceLayout.PaneOptions options) {

    /// The thickness of a scroll bar.
    static final double SCROLL_BAR_SIZE = 8;

    private static final double MIN_ZOOM = 0.4;
    private static final double MIN_LEGIBLE_ZOOM = 0.7;
    private static final double MAX_ZOOM = 2.5;

    /// How much of the adjacent rows is shown with a selected one.
    private static final double MAX_CONTEXT_MARGIN = 48;

    static Viewport empty() {
        return new Viewport(
                SequenceLayout.fittedToWidth(VisibleSequence.of(SequenceDiagram.EMPTY), 0),
                0,
                0,
                1,
                0,
                0,
                SequenceLayout.PaneOptions.NONE);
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
        return withContent(visibleSequence, newWidth, newHeight, options);
    }

    Viewport withContent(
            VisibleSequence visibleSequence,
            double newWidth,
            double newHeight,
            SequenceLayout.PaneOptions newOptions) {
        return newOptions.equals(options)
                        && visibleSequence.equals(layout.visibleSequence())
                        && newWidth == paneWidth
                ? new Viewport(layout, paneWidth, newHeight, zoomFactor, scrollX, scrollY, options)
                        .scrolledTo(scrollX, scrollY)
                : withNewLayout(visibleSequence, newWidth, newHeight, zoomFactor, newOptions);
    }

    Viewport withZoom(double newZoomFactor) {
        return withNewLayout(
                layout.visibleSequence(),
                paneWidth,
                paneHeight,
                Math.clamp(newZoomFactor, MIN_ZOOM, MAX_ZOOM),
                options);
    }

    /// Lays the diagram out again, keeping the same row at the top.
    private Viewport withNewLayout(
            VisibleSequence visibleSequence,
            double newWidth,
            double newHeight,
            double newZoom,
            SequenceLayout.PaneOptions newOptions) {
        var columns =
                newOptions
                        .columns()
                        .map(it ->
                                new SequenceLayout.Columns(
                                        it.firstX() / newZoom, it.spacing() / newZoom));
        var newLayout =
                SequenceLayout.fittedToWidth(
                        visibleSequence,
                        (newWidth - SCROLL_BAR_SIZE) / newZoom,
                        new SequenceLayout.PaneOptions(newOptions.detailedRow(), columns));
        int rowIndex = layout.nearestRowAt(scrollY);
        double newScrollY =
                rowIndex < 0 || rowIndex >= newLayout.rowLayouts().size()
                        ? 0
                        : scrollY
                                - layout.rowLayouts().get(rowIndex).topY()
                                + newLayout.rowLayouts().get(rowIndex).topY();
        return new Viewport(newLayout, newWidth, newHeight, newZoom, 0, 0, newOptions)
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
                options);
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

    /// Scrolls as little as possible to show a row, giving priority to its title.
    Viewport scrolledToRow(int rowIndex) {
        if (rowIndex < 0 || rowIndex >= layout.rowLayouts().size()) {
            return this;
        }
        var rowBand = layout.rowLayouts().get(rowIndex);
        var visibleArea = visibleArea();
        double contextMargin =
                Math.clamp(
                        (visibleArea.getHeight() - rowBand.bottomY() + rowBand.topY()) / 2,
                        0,
                        MAX_CONTEXT_MARGIN);
        double newScrollY =
                Math.max(scrollY, rowBand.bottomY() + contextMargin - visibleArea.getHeight());
        newScrollY = Math.min(newScrollY, rowBand.topY() - contextMargin);
        newScrollY =
                Math.max(newScrollY, rowBand.titleBounds().getMaxY() - visibleArea.getHeight());
        double newScrollX =
                Math.max(
                        scrollX,
                        rowBand.titleBounds().getMaxX()
                                + 2 * SCROLL_BAR_SIZE
                                - visibleArea.getWidth());
        return scrolledTo(
                Math.min(
                        newScrollX,
                        rowBand.titleBounds().getMinX()
                                - layout.gutterWidth()
                                - 3 * SCROLL_BAR_SIZE),
                newScrollY);
    }

    /// Returns the row at a height in the pane, or -1 if there is none.
    int rowAt(double paneY) {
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
