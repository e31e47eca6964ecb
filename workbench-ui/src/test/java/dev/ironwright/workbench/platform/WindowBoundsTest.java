package dev.ironwright.workbench.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.workbench.services.Settings;

import javafx.geometry.Rectangle2D;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class WindowBoundsTest {

    /// 1920×1080 at 175%, without the task bar.
    private static final Rectangle2D LAPTOP = new Rectangle2D(0, 0, 1097, 577);

    private static final Rectangle2D MONITOR = new Rectangle2D(-2560, 30, 2560, 1410);

    @ParameterizedTest
    @CsvSource({
        "bounds that fit are kept, -2000 100 1440 900, -2000 100 1440 900",
        "a large window shrinks, 100 50 2400 1300, 0 0 1097 577",
        "the title bar is reachable, -2000 -500 1440 900, -2000 30 1440 900",
        "the screen with the larger part wins, -1200 100 1440 900, -1440 100 1440 900",
        "a sliver is moved into view, 1090 570 1000 700, 97 0 1000 577",
        "a tiny window grows, -500 100 10 10, -800 100 800 600",
        "a disconnected screen, 4000 0 997 700, 50 0 997 577",
        "nothing saved, '', 0 0 1097 577",
        "not a number, NaN 0 1000 Infinity, 0 0 1097 577",
        "a negative size, 0 0 -5 700, 0 0 1097 577"
    })
    void restoredWindowFitsWithinOneScreen(String name, String saved, String expected) {
        var fitted =
                WindowBounds.fitToScreen(
                        bounds(saved).savedBounds(), LAPTOP, List.of(LAPTOP, MONITOR));
        assertEquals(bounds(expected).savedBounds().orElseThrow(), fitted, name);
    }

    private static WindowBounds bounds(String text) {
        var settings = Settings.inMemory();
        settings.put("window", text);
        return new WindowBounds(settings);
    }
}
