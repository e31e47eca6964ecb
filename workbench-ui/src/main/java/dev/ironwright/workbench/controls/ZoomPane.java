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
    public void show(Region next) {
        drawing = next;
        drawingContainer.getChildren().setAll(new Group(next));
        applyAutoFit();
    }

    /// Replaces the drawing, keeping the scale if the user has zoomed.
    public void replace(Region next) {
        next.setScaleX(drawing.getScaleX());
        next.setScaleY(drawing.getScaleY());
        drawing = next;
        drawingContainer.getChildren().setAll(new Group(next));
        if (autoFit) {
            applyAutoFit();
        }
    }

    /// Scrolls to this part of the drawing, unless it is in sight.
    public void reveal(Bounds targetBounds) {
        Panes.afterLayout(
                this,
                () -> {
                    var target = drawingContainer.sceneToLocal(drawing.localToScene(targetBounds));
                    var viewport = getViewportBounds();
                    setHvalue(
                            scrollValueShowing(
                                    getHvalue(),
                                    target.getMinX(),
                                    target.getMaxX(),
                                    viewport.getWidth(),
                                    drawingContainer.getWidth()));
                    setVvalue(
                            scrollValueShowing(
                                    getVvalue(),
                                    target.getMinY(),
                                    target.getMaxY(),
                                    viewport.getHeight(),
                                    drawingContainer.getHeight()));
                });
    }

    private static double scrollValueShowing(
            double value, double from, double to, double viewport, double contentSize) {
        double scrollableSize = contentSize - viewport;
        if (scrollableSize <= 0) {
            return value;
        }
        double start = value * scrollableSize;
        boolean visible = from >= start && to <= start + viewport;
        return visible
                ? value
                : Math.clamp(((from + to) / 2 - viewport / 2) / scrollableSize, 0, 1);
    }

    public void zoomIn() {
        zoom(1.2);
    }

    public void zoomOut() {
        zoom(1 / 1.2);
    }

    /// Zooms so that the whole drawing is visible.
    public void fit() {
        autoFit = false;
        scale(Math.clamp(scaleToFit(), MIN_SCALE, maxAutoScale));
    }

    private void applyAutoFit() {
        autoFit = true;
        scale(Math.clamp(scaleToFit(), minAutoScale, maxAutoScale));
    }

    private double scaleToFit() {
        var viewport = getViewportBounds();
        return Math.min(
                viewport.getWidth() / Math.max(1, drawing.getMinWidth()),
                viewport.getHeight() / Math.max(1, drawing.getMinHeight()));
    }

    private void zoom(double factor) {
        autoFit = false;
        scale(Math.clamp(drawing.getScaleX() * factor, MIN_SCALE, MAX_SCALE));
    }

    private void scale(double factor) {
        drawing.setScaleX(factor);
        drawing.setScaleY(factor);
    }
}
