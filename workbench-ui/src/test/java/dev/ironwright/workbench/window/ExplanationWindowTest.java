package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// Tests the values in the code of the Explore page.
@Tag("extended")
class ExplanationWindowTest {
    private static final String LAMP =
            """
            import dev.ironwright.protocols.*;
            public final class Lamp implements Protocol<Lamp.Bounds> {
                record Bounds() {}
                record Bulb(boolean on, boolean done) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Bulb.class, 1, _ -> Outcome.to(new Bulb(false, false)))
                            .weaklyFair(Flip.class);
                }
                record Flip() implements HostAction<Bulb> {
                    public Outcome<Bulb> step(Bulb self, Local at) {
                        return to(new Bulb(!self.on, self.done));
                    }
                }
                record Finish() implements HostAction<Bulb> {
                    public Outcome<Bulb> step(Bulb self, Local at) {
                        return self.on ? to(new Bulb(true, true)) : skip("is off");
                    }
                }
                record Quit() implements HostAction<Bulb> {
                    public Outcome<Bulb> step(Bulb self, Local at) {
                        return to(new Bulb(self.on, true));
                    }
                }
                record Ends(At<Bulb> bulb) implements Eventually {
                    public boolean holds() { return bulb.state().done; }
                }
            }
            """;

    private static void check(OpenWindow window, String model) {
        window.open(model);
        window.press(KeyCode.F5);
        window.awaitFocus(".explore:checked");
    }

    private static void awaitCode(OpenWindow window, String pane, String text) {
        window.until(
                text,
                () ->
                        window.all(pane + " .code-area").stream()
                                .anyMatch(it ->
                                        ((CodeArea) it)
                                                .getText()
                                                .replaceAll("\\s+", " ")
                                                .contains(text)));
    }

    @Test
    void stepAndClaimShowTheirConditions() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            check(window, "paxos:forgets-vote");
            awaitCode(
                    window,
                    "#step-code",
                    "ballot <= self.promised is false: ballot = 2, self.promised = 1");
            awaitCode(window, "#claim-code", " is false");
            window.screenshot("explained-trace");
            var path =
                    Fx.call(() ->
                            window.all("#step-code .path-taken").stream()
                                    .map(it -> ((Text) it).getText())
                                    .collect(Collectors.joining()));
            assertTrue(path.contains("Promise") && !path.contains("skip"), path);
            assertFalse(Fx.call(() -> window.shows(".steps")));

            window.press(KeyCode.UP);
            awaitCode(window, "#step-code", "record CastVote");
            assertTrue(
                    Fx.call(() -> window.node(".sequence").getAccessibleText())
                            .startsWith("State 9: CastVote acceptor"));
            window.press(KeyCode.UP);
            awaitCode(window, "#generated-code", "propose(");
            assertFalse(Fx.call(() -> window.shows("#claim-code")));
            window.click("#show-generated-code");
            awaitCode(window, "#claim-code", " is false");
            assertFalse(Fx.call(() -> window.shows("#generated-code")));
            window.click("#show-generated-code");
            window.click("#list-steps");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("explained-trace-dark");

            window.press(KeyCode.END);

            awaitCode(window, "#step-code", "ballot <= self.promised is false");
            window.screenshot("explained-exploration");
        }
    }

    @Test
    void lassoNamesTheActionsThatLackFairness(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            check(window, Files.writeString(folder.resolve("Lamp.java"), LAMP).toString());
            window.until("the fairness", () -> window.shows("#missing-fairness"));
            var text = window.text("#missing-fairness");
            assertTrue(text.contains("Always enabled, but never taken: Quit of bulb0."), text);
            assertTrue(
                    text.contains("Repeatedly enabled, but never taken: Finish of bulb0."), text);
            assertTrue(Fx.call(() -> window.shows("#stall")));
            window.press(KeyCode.END);
            awaitCode(window, "#claim-code", "record Ends");
            window.screenshot("explained-lasso");
        }
    }
}
