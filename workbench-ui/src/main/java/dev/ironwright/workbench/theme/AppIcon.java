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

    private static final Color BACKGROUND = Color.web("#0969da");

    private AppIcon() {}

    /// The icon in the sizes that window managers use. For the fx thread.
    public static List<Image> images() {
        return Stream.of(16, 32, 64, 128, 256).map(AppIcon::image).toList();
    }

    private static Image image(int size) {
        var canvas = new Canvas(size, size);
        paint(canvas.getGraphicsContext2D(), size);
        var parameters = new SnapshotParameters();
        parameters.setFill(Color.TRANSPARENT);
        return canvas.snapshot(parameters, null);
    }

    private static void paint(GraphicsContext g, double size) {
        g.setFill(BACKGROUND);
        g.fillRoundRect(0, 0, size, size, size * 0.4, size * 0.4);
        g.setStroke(Color.WHITE);
        g.setLineWidth(Math.max(1, size * 0.06));
        g.strokeLine(size * 0.28, size * 0.3, size * 0.72, size * 0.5);
        g.strokeLine(size * 0.72, size * 0.5, size * 0.28, size * 0.72);
        g.setFill(Color.WHITE);
        drawHost(g, size * 0.28, size * 0.3, size * 0.11);
        drawHost(g, size * 0.72, size * 0.5, size * 0.13);
        drawHost(g, size * 0.28, size * 0.72, size * 0.11);
    }

    private static void drawHost(GraphicsContext g, double x, double y, double radius) {
        g.fillOval(x - radius, y - radius, 2 * radius, 2 * radius);
    }
}
