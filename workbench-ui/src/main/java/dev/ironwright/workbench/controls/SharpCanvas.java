package dev.ironwright.workbench.controls;

import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.input.MouseEvent;
import javafx.scene.transform.Scale;

/// A canvas that matches its resolution to the window's zoom level, to avoid blurring.
public final class SharpCanvas extends Canvas {

    private final Scale downscale = new Scale();
    private double width;
    private double height;
    private double scale = 1;

    public SharpCanvas() {
        getTransforms().add(downscale);
    }

    /// Sets the size, in the parent's units.
    public void setLogicalSize(double newWidth, double newHeight) {
        width = newWidth;
        height = newHeight;
        var parent = getParent();
        scale = parent == null ? 1 : Math.max(1, parent.getLocalToSceneTransform().getMxx());
        downscale.setX(1 / scale);
        downscale.setY(1 / scale);
        setWidth(width * scale);
        setHeight(height * scale);
        getGraphicsContext2D().setTransform(scale, 0, 0, scale, 0, 0);
    }

    /// Returns the graphics context, which draws in the parent's units.
    public GraphicsContext graphics() {
        return getGraphicsContext2D();
    }

    public double logicalWidth() {
        return width;
    }

    public double logicalHeight() {
        return height;
    }

    /// Returns the horizontal position of a mouse event, in the parent's units.
    public double x(MouseEvent event) {
        return event.getX() / scale;
    }

    /// Returns the vertical position of a mouse event, in the parent's units.
    public double y(MouseEvent event) {
        return event.getY() / scale;
    }
}
