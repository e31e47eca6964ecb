package dev.ironwright.workbench.theme;

import javafx.scene.SnapshotParameters;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.Image;
import javafx.scene.paint.Color;

import java.util.List;
import java.util.stream.Stream;

/// Draws the application icon, three connected hosts, in several sizes.
public final class AppIcon {

    private static final Color BACKGROUND_COLOUR = Color.web("#0969da");

    private AppIcon() {}

    /// The icon in the sizes that window managers use. For the fx thread.
    public static List<Image> imagesInAllSizes() {
        return Stream.of(16, 32, 64, 128, 256).map(AppIcon::renderImage).toList();
    }

    private static Image renderImage(int sizePixels) {
        var canvas = new Canvas(sizePixels, sizePixels);
        paint(canvas.getGraphicsContext2D(), sizePixels);
        var snapshotParameters = new SnapshotParameters();
        snapshotParameters.setFill(Color.TRANSPARENT);
        return canvas.snapshot(snapshotParameters, null);
    }

    private static void paint(GraphicsContext graphics, double sizePixels) {
        graphics.setFill(BACKGROUND_COLOUR);
        graphics.fillRoundRect(0, 0, sizePixels, sizePixels, sizePixels * 0.4, sizePixels * 0.4);
        graphics.setStroke(Color.WHITE);
        graphics.setLineWidth(Math.max(1, sizePixels * 0.06));
        graphics.strokeLine(
                sizePixels * 0.28, sizePixels * 0.3, sizePixels * 0.72, sizePixels * 0.5);
        graphics.strokeLine(
                sizePixels * 0.72, sizePixels * 0.5, sizePixels * 0.28, sizePixels * 0.72);
        graphics.setFill(Color.WHITE);
        drawHost(graphics, sizePixels * 0.28, sizePixels * 0.3, sizePixels * 0.11);
        drawHost(graphics, sizePixels * 0.72, sizePixels * 0.5, sizePixels * 0.13);
        drawHost(graphics, sizePixels * 0.28, sizePixels * 0.72, sizePixels * 0.11);
    }

    private static void drawHost(GraphicsContext graphics, double x, double y, double radius) {
        graphics.fillOval(x - radius, y - radius, 2 * radius, 2 * radius);
    }
}
