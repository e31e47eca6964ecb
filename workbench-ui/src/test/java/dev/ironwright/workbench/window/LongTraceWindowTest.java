package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// Tests watches, step collapsing, host hiding and comparison on a long trace of heartbeats.
@Tag("extended")
class LongTraceWindowTest {

    /// A leader that writes to its log after every twenty heartbeats.
    private static final String BEATS =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.stream.*;

            /// A leader that beats.
            public final class Beats implements Protocol<Beats.Bounds> {
                public record Bounds(@Default("3") int servers, @Default("2") int entries) {}
                record Server(int beats, List<Integer> log, int entries) {
                    Server { log = List.copyOf(log); }
                }
                record Beat() implements HostAction<Server> {
                    public Outcome<Server> step(Server self, Local at) {
                        return at.self().index() > 0 || self.beats == 20
                                ? skip("no time to beat")
                                : to(new Server(self.beats + 1, self.log, self.entries));
                    }
                }
                record Append() implements HostAction<Server> {
                    public Outcome<Server> step(Server self, Local at) {
                        return self.beats < 20
                                ? skip("beats on")
                                : to(new Server(0, longer(self.log), self.entries));
                    }
                }
                private static List<Integer> longer(List<Integer> log) {
                    return Stream.concat(log.stream(), Stream.of(log.size())).toList();
                }
                record Short(At<Server> a) implements Invariant {
                    public boolean holds() { return a.state().log.size() < a.state().entries; }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Server.class, bounds.servers(),
                            at -> Outcome.to(new Server(0, List.of(), bounds.entries())));
                }
            }
            """;

    @Test
    void userCanWatchFieldsCollapseStepsHideHostsAndCompareLongTraces(@TempDir Path folder)
            throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, folder);
            assertEquals(42, step(window));
            watch(window, "server0.log.size(");
            window.until("what is wrong", () -> window.shows(".watch-problem"));
            watch(window, "server0.log.size()");
            window.until("its value", () -> value(window).equals("2"));
            window.screenshot("81-watched");

            window.awaitFocus("#watch");
            window.press(KeyCode.CONTROL, KeyCode.UP);
            assertEquals(21, step(window));
            assertEquals("1", Fx.call(() -> value(window)));
            window.press(KeyCode.CONTROL, KeyCode.UP);
            assertEquals(21, step(window)); // There is no earlier change.
            window.press(KeyCode.CONTROL, KeyCode.DOWN);
            assertEquals(42, step(window));

            assertTextCanBeCopied(window);
            assertRepeatedStepsFold(window);
            assertHostsCanBeHidden(window);
            assertComparisonWithEarlierTrace(window, folder);
        }
    }

    private static void assertComparisonWithEarlierTrace(OpenWindow window, Path folder)
            throws IOException {
        Files.writeString(folder.resolve("Beats.java"), BEATS.replace("20", "15"));
        window.press(KeyCode.F5);
        window.until(
                "the new trace",
                () -> window.model().trace().stepRowsProperty().get().size() == 33);
        Fx.awaitPulses(4);
        double stateHeight =
                Fx.call(() -> window.node(".state-tabs").getLayoutBounds().getHeight());
        window.compareWith("42 steps");
        window.until("where they differ", () -> window.shows("#divergence"));
        assertEquals("Traces differ from state 17", window.text("#divergence"));
        window.click("#divergence");
        assertEquals(16, step(window));
        window.until("both states", () -> window.all(".card-changed").size() == 2);
        window.screenshot("85-two-executions");
        window.press(KeyCode.END);
        window.press(KeyCode.DOWN);
        assertEquals(32, step(window));
        window.screenshot("86-the-longer-goes-on");
        window.compareWith("Close the comparison");
        window.until("one execution", () -> !window.shows("#divergence"));
        assertTrue(window.shows(".code-spot"));
        window.until(
                "the whole State pane",
                () -> window.node(".state-tabs").getLayoutBounds().getHeight() >= stateHeight);
    }

    private static void assertTextCanBeCopied(OpenWindow window) {
        window.click("#banner-details");
        window.drag(".banner-headline", ".banner-evidence");
        window.screenshot("90-selected-text");
        window.press(KeyCode.CONTROL, KeyCode.C);
        assertEquals(
                "beats · Violated: Short[a=server0] is false after 42 steps.\n"
                        + ""
                        + "a=server0 (beats=0, log=[0, 1], entries=2)",
                Fx.call(() -> Clipboard.getSystemClipboard().getString()));
    }

    private static void assertRepeatedStepsFold(OpenWindow window) {
        window.click("#list-steps");
        assertEquals(5, lines(window));
        window.clickLine(".steps", "states 2 to 21");
        assertEquals(20, step(window));
        window.press(KeyCode.DOWN);
        assertEquals(21, step(window));
        window.press(KeyCode.UP);
        assertEquals(20, step(window));
        window.screenshot("82-repeated-steps");
        window.press(KeyCode.ENTER);
        assertEquals(24, lines(window));
        window.press(KeyCode.UP);
        assertEquals(19, step(window));
        window.screenshot("83-unfolded-steps");
        Fx.run(() -> window.node(".sequence").requestFocus());
        window.press(KeyCode.ENTER);
        assertEquals(5, lines(window));
        window.press(KeyCode.UP);
        assertEquals(0, step(window));
        window.click("#list-steps");
    }

    private static void assertHostsCanBeHidden(OpenWindow window) {
        window.click("#shown-hosts");
        window.press(KeyCode.DOWN);
        window.press(KeyCode.DOWN);
        window.press(KeyCode.ENTER);
        window.until("a hidden host", () -> hostsMenuText(window).endsWith("; hidden: server1"));
        window.screenshot("84-hidden-host");
        window.click("#shown-hosts");
        window.press(KeyCode.UP);
        window.press(KeyCode.ENTER);
        window.until("all hosts", () -> !hostsMenuText(window).contains("hidden"));
    }

    private static String hostsMenuText(OpenWindow window) {
        return window.node("#shown-hosts").getAccessibleText();
    }

    private static int lines(OpenWindow window) {
        return Fx.call(() -> ((ListView<?>) window.node(".steps")).getItems().size());
    }

    private static void open(OpenWindow window, Path folder) throws IOException {
        var file = folder.resolve("Beats.java");
        Files.writeString(file, BEATS);
        window.open(file.toString());
        window.press(KeyCode.F5);
        window.await(
                window.model().searchRun().stateProperty(), RunState.Finished.class::isInstance);
        window.awaitFocus(".explore:checked");
        assertTrue(window.model().trace().displayedTraceProperty().get().isPresent());
        window.click("#show-sequence");
    }

    private static void watch(OpenWindow window, String expression) {
        window.clickInto("#watch");
        Fx.run(() -> ((TextField) window.node("#watch")).setText(expression));
        window.press(KeyCode.ENTER);
    }

    private static String value(OpenWindow window) {
        return window.all(".watch-value").stream()
                .map(label -> ((Label) label).getText())
                .collect(Collectors.joining());
    }

    private static int step(OpenWindow window) {
        return Fx.call(() -> window.model().trace().selectedStateIndexProperty().get());
    }
}
