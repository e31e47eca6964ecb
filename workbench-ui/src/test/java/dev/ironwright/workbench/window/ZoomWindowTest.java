package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;

import javafx.event.Event;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.ScrollEvent;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.Stream;

/// Tests window zoom and presentation mode.
@Tag("integration")
class ZoomWindowTest {

    @Test
    void zoomScalesTheWindowAndPresentationModeHidesTheToolbar() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock:never-stops");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            window.press(KeyCode.CONTROL, KeyCode.EQUALS);
            window.press(KeyCode.CONTROL, KeyCode.PLUS);
            window.press(KeyCode.CONTROL, KeyCode.EQUALS);
            window.press(KeyCode.CONTROL, KeyCode.EQUALS);
            assertEquals(1.75, scale(window), 0.06);
            window.screenshot("56-larger");
            window.contextMenu(".sequence", "#trace-menu");
            assertEquals(21, menuFont(), 0.5, "as large as the window has room for");
            Fx.run(ZoomWindowTest::closeMenus);
            window.press(KeyCode.END); // The click has selected a row.
            window.press(KeyCode.F1);
            assertEquals("window.html#the-explore-page", window.manual());

            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.until("the diagram alone", () -> !window.shows(".toolbar"));
            window.awaitFocus(".hosts");
            window.press(KeyCode.UP);
            window.until(
                    "the step",
                    () ->
                            window.model()
                                            .explore()
                                            .traceViewModel()
                                            .stepRowsProperty()
                                            .get()
                                            .size()
                                    == 3);
            window.screenshot("57-presenting");
            window.press(KeyCode.SHIFT, KeyCode.F11);
            window.until("everything", () -> window.shows(".toolbar"));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT3);

            window.press(KeyCode.CONTROL, KeyCode.MINUS);
            assertTrue(scale(window) < 1.7);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT0);
            assertEquals(1, scale(window));
            Fx.run(() -> Event.fireEvent(window.node(".toolbar"), wheelUpWithControl()));
            assertTrue(scale(window) > 1);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT0);
            window.chooseMore("Save the trace");
            window.screenshot("58-usual-size");
        }
    }

    /// Creates a Ctrl+wheel event, because the headless robot cannot scroll with modifier
    /// keys.
    private static ScrollEvent wheelUpWithControl() {
        return new ScrollEvent(
                ScrollEvent.SCROLL,
                20,
                20,
                20,
                20,
                false,
                true,
                false,
                false,
                false,
                false,
                0,
                40,
                0,
                40,
                ScrollEvent.HorizontalTextScrollUnits.NONE,
                0,
                ScrollEvent.VerticalTextScrollUnits.NONE,
                0,
                0,
                null);
    }

    /// Returns the font size of the open menu's items.
    private static double menuFont() {
        return Fx.call(() ->
                menus().flatMap(menu -> menu.getScene().getRoot().lookupAll(".label").stream())
                        .map(label -> ((Labeled) label).getFont().getSize())
                        .findFirst()
                        .orElseThrow());
    }

    private static void closeMenus() {
        menus().toList().forEach(Window::hide);
    }

    private static Stream<Window> menus() {
        return Window.getWindows().stream().filter(ContextMenu.class::isInstance);
    }

    private static double scale(OpenWindow window) {
        return Fx.call(() -> window.appearance().zoomFactorProperty().get());
    }
}
