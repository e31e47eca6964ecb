package dev.ironwright.workbench.platform;

import dev.ironwright.workbench.services.Settings;

import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Persists the window's position and size across restarts.
public record WindowBounds(Settings settings) {

    private static final String SETTINGS_KEY = "window";
    private static final double DEFAULT_WIDTH = 1440;
    private static final double DEFAULT_HEIGHT = 900;
    private static final double MIN_WIDTH = 800;
    private static final double MIN_HEIGHT = 600;

    /// Restores the saved bounds, adjusted to the screens that are now connected.
    public void restore(Stage stage) {
        var primaryScreenBounds = Screen.getPrimary().getVisualBounds();
        var screens = Screen.getScreens().stream().map(Screen::getVisualBounds).toList();
        var bounds = fitToScreen(savedBounds(), primaryScreenBounds, screens);
        stage.setMinWidth(Math.min(MIN_WIDTH, bounds.getWidth()));
        stage.setMinHeight(Math.min(MIN_HEIGHT, bounds.getHeight()));
        stage.setX(bounds.getMinX());
        stage.setY(bounds.getMinY());
        stage.setWidth(bounds.getWidth());
        stage.setHeight(bounds.getHeight());
        stage.setMaximized(
                settings.get(SETTINGS_KEY + ".maximized").filter("true"::equals).isPresent());
    }

    public void save(Stage stage) {
        settings.put(SETTINGS_KEY + ".maximized", String.valueOf(stage.isMaximized()));
        if (!stage.isMaximized() && !stage.isIconified() && !stage.isFullScreen()) {
            settings.put(
                    SETTINGS_KEY,
                    String.format(
                            Locale.ROOT,
                            "%.0f %.0f %.0f %.0f",
                            stage.getX(),
                            stage.getY(),
                            stage.getWidth(),
                            stage.getHeight()));
        }
    }

    /// Returns bounds that lie entirely within the screen that shows most of the saved bounds.
    /// If no screen shows any part of them, the result is centred on the primary screen.
    static Rectangle2D fitToScreen(
            Optional<Rectangle2D> savedBounds,
            Rectangle2D primaryScreenBounds,
            List<Rectangle2D> screens) {
        var preferredBounds =
                savedBounds.orElse(new Rectangle2D(0, 0, DEFAULT_WIDTH, DEFAULT_HEIGHT));
        var bestScreen =
                screens.stream()
                        .filter(screen ->
                                savedBounds.isPresent() && overlapArea(screen, preferredBounds) > 0)
                        .max(
                                Comparator.comparingDouble(
                                        screen -> overlapArea(screen, preferredBounds)));
        var screen = bestScreen.orElse(primaryScreenBounds);
        double width = Math.min(Math.max(preferredBounds.getWidth(), MIN_WIDTH), screen.getWidth());
        double height =
                Math.min(Math.max(preferredBounds.getHeight(), MIN_HEIGHT), screen.getHeight());
        double spareWidth = screen.getWidth() - width;
        double spareHeight = screen.getHeight() - height;
        double offsetX =
                bestScreen.isPresent()
                        ? preferredBounds.getMinX() - screen.getMinX()
                        : spareWidth / 2;
        double offsetY =
                bestScreen.isPresent()
                        ? preferredBounds.getMinY() - screen.getMinY()
                        : spareHeight / 2;
        return new Rectangle2D(
                screen.getMinX() + Math.clamp(offsetX, 0, spareWidth),
                screen.getMinY() + Math.clamp(offsetY, 0, spareHeight),
                width,
                height);
    }

    private static double overlapArea(Rectangle2D first, Rectangle2D second) {
        double width =
                Math.min(first.getMaxX(), second.getMaxX())
                        - Math.max(first.getMinX(), second.getMinX());
        double height =
                Math.min(first.getMaxY(), second.getMaxY())
                        - Math.max(first.getMinY(), second.getMinY());
        return Math.max(0, width) * Math.max(0, height);
    }

    /// Returns the saved bounds, unless they are missing or malformed.
    Optional<Rectangle2D> savedBounds() {
        try {
            return settings.get(SETTINGS_KEY)
                    .map(text -> Stream.of(text.split(" ", -1)).map(Double::valueOf).toList())
                    .filter(coordinates ->
                            coordinates.size() == 4
                                    && coordinates.stream().allMatch(Double::isFinite))
                    .map(coordinates ->
                            new Rectangle2D(
                                    coordinates.get(0),
                                    coordinates.get(1),
                                    coordinates.get(2),
                                    coordinates.get(3)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
