package dev.ironwright.workbench.controls;

import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// A scroll pane that fits a drawing to its viewport and zooms with Ctrl and the mouse wheel.
public final class ZoomPane extends ScrollPane {

    private static final double LARGEST = 4;
    private static final double SMALLEST = 0.1;

    /// Text that is smaller is hard to read.
    private static final double READABLE = 0.95;

    private final StackPane middle = new StackPane();
    private Region drawing = new Region();
    private final double smallestFitted;
    private final double largestFitted;
    private boolean fitted = true;

    /// A pane for drawings that are to be read at first, even where they have to be scrolled then.
    public ZoomPane() {
        this(READABLE, 1.4);
    }

    /// @param smallestFitted no drawing is made smaller than this by itself
    /// @param largestFitted nor larger than this
    public ZoomPane(double smallestFitted, double largestFitted) {
        this.smallestFitted = smallestFitted;
        this.largestFitted = largestFitted;
        getStyleClass().add("zoom-pane");
        setContent(middle);
        setPannable(true);
        setFitToWidth(true);
        setFitToHeight(true);
        viewportBoundsProperty()
                .subscribe(() -> {
                    if (fitted) {
                        begin();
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

    /// Shows another drawing as large as is good to read.
    public void show(Region next) {
        drawing = next;
        middle.getChildren().setAll(new Group(next));
        begin();
    }

    /// Shows another drawing in the place of one like it: who has made that larger sees this so, too.
    public void replace(Region next) {
        next.setScaleX(drawing.getScaleX());
        next.setScaleY(drawing.getScaleY());
        drawing = next;
        middle.getChildren().setAll(new Group(next));
        if (fitted) {
            begin();
        }
    }

    /// Scrolls to this part of the drawing, unless it is in sight.
    public void reveal(Bounds part) {
        Panes.afterLayout(
                this,
                () -> {
                    var at = middle.sceneToLocal(drawing.localToScene(part));
                    var room = getViewportBounds();
                    setHvalue(
                            revealed(
                                    getHvalue(),
                                    at.getMinX(),
                                    at.getMaxX(),
                                    room.getWidth(),
                                    middle.getWidth()));
                    setVvalue(
                            revealed(
                                    getVvalue(),
                                    at.getMinY(),
                                    at.getMaxY(),
                                    room.getHeight(),
                                    middle.getHeight()));
                });
    }

    private static double revealed(double value, double from, double to, double room, double all) {
        double hidden = all - room;
        if (hidden <= 0) {
            return value;
        }
        double start = value * hidden;
        boolean seen = from >= start && to <= start + room;
        return seen ? value : Math.clamp(((from + to) / 2 - room / 2) / hidden, 0, 1);
    }

    public void larger() {
        zoom(1.2);
    }

    public void smaller() {
        zoom(1 / 1.2);
    }

    /// As large as it can be seen whole.
    public void fit() {
        fitted = false;
        scale(Math.clamp(whole(), SMALLEST, largestFitted));
    }

    private void begin() {
        fitted = true;
        scale(Math.clamp(whole(), smallestFitted, largestFitted));
    }

    private double whole() {
        var room = getViewportBounds();
        return Math.min(
                room.getWidth() / Math.max(1, drawing.getMinWidth()),
                room.getHeight() / Math.max(1, drawing.getMinHeight()));
    }

    private void zoom(double factor) {
        fitted = false;
        scale(Math.clamp(drawing.getScaleX() * factor, SMALLEST, LARGEST));
    }

    private void scale(double factor) {
        drawing.setScaleX(factor);
        drawing.setScaleY(factor);
    }
}
