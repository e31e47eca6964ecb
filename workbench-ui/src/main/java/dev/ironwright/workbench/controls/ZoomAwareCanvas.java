package dev.ironwright.workbench.controls;

import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.transform.Scale;

/// A canvas that matches its resolution to the window's zoom level, to avoid blurring.
public final class ZoomAwareCanvas extends Canvas {

    private final Scale downscaleTransform = new Scale();
    private double logicalWidth;
    private double logicalHeight;
    private double zoomScale = 1;

    public ZoomAwareCanvas() {
        getTransforms().add(downscaleTransform);
    }

    /// Sets the size, in the parent's units.
    public void setLogicalSize(double newWidth, double newHeight) {
        logicalWidth = newWidth;
        logicalHeight = newHeight;
        var parent = getParent();
        zoomScale = parent == null ? 1 : Math.max(1, parent.getLocalToSceneTransform().getMxx());
        downscaleTransform.setX(1 / zoomScale);
        downscaleTransform.setY(1 / zoomScale);
        setWidth(logicalWidth * zoomScale);
        setHeight(logicalHeight * zoomScale);
        getGraphicsContext2D().setTransform(zoomScale, 0, 0, zoomScale, 0, 0);
    }

    /// Returns the graphics context, which draws in the parent's units.
    public GraphicsContext graphics() {
        return getGraphicsContext2D();
    }

    public double logicalWidth() {
        return logicalWidth;
    }

    public double logicalHeight() {
        return logicalHeight;
    }

    /// Returns the horizontal position of a mouse event, in the parent's units.
    public double logicalX(MouseEvent event) {
        return event.getX() / zoomScale;
    }

    /// Returns the vertical position of a mouse event, in the parent's units.
    public double logicalY(MouseEvent event) {
        return event.getY() / zoomScale;
    }
}
