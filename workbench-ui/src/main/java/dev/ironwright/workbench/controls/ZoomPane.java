package dev.ironwright.workbench.controls;

import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// A scroll pane that fits a drawing to its viewport and zooms with Ctrl and the mouse wheel.
public final class ZoomPane extends ScrollPane {

    private static final double MAX_SCALE = 4;
    private static final double MIN_SCALE = 0.1;

    /// Text that is smaller is hard to read.
    private static final double MIN_READABLE_SCALE = 0.95;

    private final StackPane drawingContainer = new StackPane();
    private Region drawing = new Region();
    private final double minAutoScale;
    private final double maxAutoScale;
    private boolean autoFit = true;

    /// Creates a pane that initially keeps text readable, even if that requires scrolling.
    public ZoomPane() {
        this(MIN_READABLE_SCALE, 1.4);
    }

    /// @param minAutoScale the smallest scale that is chosen automatically
    /// @param maxAutoScale the largest scale that is chosen automatically
    public ZoomPane(double minAutoScale, double maxAutoScale) {
        this.minAutoScale = minAutoScale;
        this.maxAutoScale = maxAutoScale;
        getStyleClass().add("zoom-pane");
        setContent(drawingContainer);
        setPannable(true);
        setFocusTraversable(true);
        setFitToWidth(true);
        setFitToHeight(true);
        viewportBoundsProperty()
                .subscribe(() -> {
                    if (autoFit) {
                        applyAutoFit();
                    }
                });
        addEventFilter(
                ScrollEvent.SCROLL,
                event -> {
                    if (event.isShortcutDown()) {
                        zoom(event.getDeltaY() > 0 ? 1.1 : 1 / 1.1);
                        event.consume();
                    }
                });
    }

    /// Shows a drawing at an automatically chosen scale.
    public void showDrawing(Region newDrawing) {
        drawing = newDrawing;
        drawingContainer.getChildren().setAll(new Group(newDrawing));
        applyAutoFit();
    }

    /// Replaces the drawing, keeping the scale if the user has zoomed.
    public void replaceDrawing(Region newDrawing) {
        newDrawing.setScaleX(drawing.getScaleX());
        newDrawing.setScaleY(drawing.getScaleY());
        drawing = newDrawing;
        drawingContainer.getChildren().setAll(new Group(newDrawing));
        if (autoFit) {
            applyAutoFit();
        }
    }

    /// Scrolls to this part of the drawing, unless it is in sight.
    public void scrollToBounds(Bounds targetBounds) {
        Panes.runAfterLayout(
                this,
                () -> {
                    var boundsInContainer =
                            drawingContainer.sceneToLocal(drawing.localToScene(targetBounds));
                    var viewport = getViewportBounds();
                    setHvalue(
                            scrollValueToReveal(
                                    getHvalue(),
                                    boundsInContainer.getMinX(),
                                    boundsInContainer.getMaxX(),
                                    viewport.getWidth(),
                                    drawingContainer.getWidth()));
                    setVvalue(
                            scrollValueToReveal(
                                    getVvalue(),
                                    boundsInContainer.getMinY(),
                                    boundsInContainer.getMaxY(),
                                    viewport.getHeight(),
                                    drawingContainer.getHeight()));
                });
    }

    /// Returns the position of a scroll bar at which a range of the content is in sight.
    public static double scrollValueToReveal(
            double scrollValue,
            double targetStart,
            double targetEnd,
            double viewportSize,
            double contentSize) {
        double scrollableSize = contentSize - viewportSize;
        if (scrollableSize <= 0) {
            return scrollValue;
        }
        double viewportStart = scrollValue * scrollableSize;
        boolean isTargetVisible =
                targetStart >= viewportStart && targetEnd <= viewportStart + viewportSize;
        return isTargetVisible
                ? scrollValue
                : Math.clamp(
                        ((targetStart + targetEnd) / 2 - viewportSize / 2) / scrollableSize, 0, 1);
    }

    public void zoomIn() {
        zoom(1.2);
    }

    public void zoomOut() {
        zoom(1 / 1.2);
    }

    /// Zooms so that the whole drawing is visible.
    public void zoomToFit() {
        autoFit = false;
        setDrawingScale(Math.clamp(scaleToFit(), MIN_SCALE, maxAutoScale));
    }

    private void applyAutoFit() {
        autoFit = true;
        setDrawingScale(Math.clamp(scaleToFit(), minAutoScale, maxAutoScale));
    }

    private double scaleToFit() {
        var viewport = getViewportBounds();
        return Math.min(
                viewport.getWidth() / Math.max(1, drawing.getMinWidth()),
                viewport.getHeight() / Math.max(1, drawing.getMinHeight()));
    }

    private void zoom(double zoomFactor) {
        autoFit = false;
        setDrawingScale(Math.clamp(drawing.getScaleX() * zoomFactor, MIN_SCALE, MAX_SCALE));
    }

    private void setDrawingScale(double scale) {
        drawing.setScaleX(scale);
        drawing.setScaleY(scale);
    }
}
