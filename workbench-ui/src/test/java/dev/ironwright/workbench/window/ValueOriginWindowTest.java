package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Follows values to the steps that wrote them, and shows clocks, as a user would.
@Tag("extended")
class ValueOriginWindowTest {

    @Test
    void clicksLeadFromTheClaimToTheFaultyStatementAndBack() throws Exception {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var file = Path.of(getClass().getResource("truncates-early.itf.json").toURI());
            Fx.run(() -> window.model().open(file.toString()));
            window.until("the false condition", () -> window.shows("#claim-code .value-deciding"));
            clickText(window, "#claim-code .value-link", "[a]");
            window.until("a choice", () -> choices().isPresent());
            Fx.run(() -> {
                var menu = choices().orElseThrow();
                assertEquals(
                        List.of("replica0.log = [a] (step 19)", "replica0.commit = 1 (step 4)"),
                        menu.getItems().stream().map(MenuItem::getText).toList());
                menu.hide();
                menu.getItems().getFirst().fire();
            });
            awaitOrigin(window, "replica0.log = [a] is written in line");
            window.screenshot("origin-claim");
            clickText(window, "#value-origin .hyperlink", "replica0.log = []");
            awaitOrigin(window, "replica0.log = [] is written in line");
            window.until("the statement", () -> window.shows("#step-code .value-writer"));
            window.screenshot("origin-conditions");
            Fx.run(() -> {
                var origins = window.model().trace().valueOrigins();
                origins.follow(
                        Iterables.find(
                                origins.originProperty().get().orElseThrow().conditions(),
                                it -> it.text().startsWith("DoViewChange.lastNormal = 1")));
            });
            awaitOrigin(window, "DoViewChange.lastNormal = 1 is sent");
            int sender = selectedIndex(window);
            clickText(window, "#value-origin .hyperlink", "replica2.lastNormal");
            awaitOrigin(window, "replica2.lastNormal = 1 is written");
            assertEquals(11, selectedIndex(window));
            window.until("the statement", () -> window.shows("#step-code .value-writer"));
            window.until("generated code", () -> window.shows("#generated-code .path-taken"));
            LaptopScreen.capture(window, "89-value-origin");

            window.press(KeyCode.ALT, KeyCode.LEFT);
            awaitOrigin(window, "DoViewChange.lastNormal = 1 is sent");
            assertEquals(sender, selectedIndex(window));
            window.click("#value-back");
            for (int i = 0; i < 2; i++) {
                window.press(KeyCode.ALT, KeyCode.LEFT);
            }
            window.until("no origin", () -> !window.shows("#value-origin"));

            Fx.run(() -> window.model().trace().selectState(10));
            clickText(window, ".explore .card-changed .value-link", "c");
            awaitOrigin(window, ".log[0] = c is written");
            assertTrue(selectedIndex(window) < 10);
        }
    }

    @Test
    void clocksAppearInBothDiagrams() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open("leader-lease:lends-early");
            window.press(KeyCode.F5);
            window.awaitFocus(".explore:checked");
            window.click("#show-sequence");
            var trace = window.model().trace();
            window.screenshot("clocks-sequence");
            var rows = Fx.call(() -> trace.sequenceDiagramProperty().get().rows());
            assertTrue(
                    rows.stream()
                            .anyMatch(it -> it.title().equals("clock 1") && it.laneIndex() >= 0));
            window.click("#show-overview");
            window.until("a clock", () -> window.shows(".overview-row .status-clock"));
            window.screenshot("clocks-overview");
        }
    }

    /// Clicks the first visible node whose text contains a word.
    private static void clickText(OpenWindow window, String selector, String word) {
        window.until(
                word + " in " + selector,
                () -> {
                    window.all("#clicked").forEach(it -> it.setId(null));
                    var match =
                            window.all(selector).stream()
                                    .filter(it -> Nodes.isShown(it) && textOf(it).contains(word))
                                    .findFirst();
                    match.ifPresent(it -> it.setId("clicked"));
                    return match.isPresent();
                });
        window.click("#clicked");
    }

    private static Optional<ContextMenu> choices() {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .map(ContextMenu.class::cast)
                .findFirst();
    }

    private static String textOf(Node node) {
        return node instanceof Labeled it ? it.getText() : ((Text) node).getText();
    }

    private static void awaitOrigin(OpenWindow window, String text) {
        window.until(
                text,
                () ->
                        window.all("#value-origin .origin-text").stream()
                                .anyMatch(it -> textOf(it).contains(text)));
    }

    private static int selectedIndex(OpenWindow window) {
        return Fx.call(window.model().trace().selectedStateIndexProperty()::get);
    }
}
