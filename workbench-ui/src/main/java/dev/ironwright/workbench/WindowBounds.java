package dev.ironwright.workbench;

import dev.ironwright.workbench.services.Settings;

import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Persists the window's position and size across restarts.
record WindowBounds(Settings settings) {

    private static final String KEY = "window";
    private static final double WIDTH = 1440;
    private static final double HEIGHT = 900;
    private static final double MIN_WIDTH = 960;
    private static final double MIN_HEIGHT = 600;

    /// Restores the saved bounds, adjusted to the screens that are now connected.
    void restore(Stage stage) {
        var primaryScreenBounds = Screen.getPrimary().getVisualBounds();
        var screens = Screen.getScreens().stream().map(Screen::getVisualBounds).toList();
        var bounds = fit(savedBounds(), primaryScreenBounds, screens);
        stage.setMinWidth(Math.min(MIN_WIDTH, bounds.getWidth()));
        stage.setMinHeight(Math.min(MIN_HEIGHT, bounds.getHeight()));
        stage.setX(bounds.getMinX());
        stage.setY(bounds.getMinY());
        stage.setWidth(bounds.getWidth());
        stage.setHeight(bounds.getHeight());
        stage.setMaximized(settings.get(KEY + ".maximized").filter("true"::equals).isPresent());
    }

    void save(Stage stage) {
        settings.put(KEY + ".maximized", String.valueOf(stage.isMaximized()));
        if (!stage.isMaximized() && !stage.isIconified() && !stage.isFullScreen()) {
            settings.put(
                    KEY,
                    "%.0f %.0f %.0f %.0f"
                            .formatted(
                                    stage.getX(),
                                    stage.getY(),
                                    stage.getWidth(),
                                    stage.getHeight()));
        }
    }

    /// Returns bounds that lie entirely within the screen that shows most of the saved bounds.
    /// If no screen shows any part of them, the result is centred on the primary screen.
    static Rectangle2D fit(
            Optional<Rectangle2D> savedBounds,
            Rectangle2D primaryScreenBounds,
            List<Rectangle2D> screens) {
        var preferredBounds = savedBounds.orElse(new Rectangle2D(0, 0, WIDTH, HEIGHT));
        var bestScreen =
                screens.stream()
                        .filter(screen ->
                                savedBounds.isPresent() && overlap(screen, preferredBounds) > 0)
                        .max(
                                Comparator.comparingDouble(
                                        screen -> overlap(screen, preferredBounds)));
        var screen = bestScreen.orElse(primaryScreenBounds);
        double width = Math.min(Math.max(preferredBounds.getWidth(), MIN_WIDTH), screen.getWidth());
        double height =
                Math.min(Math.max(preferredBounds.getHeight(), MIN_HEIGHT), screen.getHeight());
        double spareX = screen.getWidth() - width;
        double spareY = screen.getHeight() - height;
        double x =
                bestScreen.isPresent() ? preferredBounds.getMinX() - screen.getMinX() : spareX / 2;
        double y =
                bestScreen.isPresent() ? preferredBounds.getMinY() - screen.getMinY() : spareY / 2;
        return new Rectangle2D(
                screen.getMinX() + Math.clamp(x, 0, spareX),
                screen.getMinY() + Math.clamp(y, 0, spareY),
                width,
                height);
    }

    private static double overlap(Rectangle2D a, Rectangle2D b) {
        double width = Math.min(a.getMaxX(), b.getMaxX()) - Math.max(a.getMinX(), b.getMinX());
        double height = Math.min(a.getMaxY(), b.getMaxY()) - Math.max(a.getMinY(), b.getMinY());
        return Math.max(0, width) * Math.max(0, height);
    }

    /// Returns the saved bounds, unless they are missing or malformed.
    Optional<Rectangle2D> savedBounds() {
        try {
            return settings.get(KEY)
                    .map(text -> Stream.of(text.split(" ", -1)).map(Double::valueOf).toList())
                    .filter(it -> it.size() == 4 && it.stream().allMatch(Double::isFinite))
                    .map(it -> new Rectangle2D(it.get(0), it.get(1), it.get(2), it.get(3)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
