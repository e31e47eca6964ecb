package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.flow.ValueLocation;
import dev.ironwright.reports.flow.ValuePath;
import dev.ironwright.workbench.controls.FollowValueEvent;
import dev.ironwright.workbench.theme.Theme;

import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Follows a value into a loop, and steps through the iterations.
@Tag("integration")
class LoopIterationWindowTest {

    /// The second of three votes is the oldest, and each iteration stores a vote or keeps one.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public final class Pick implements Protocol<Pick.Bounds> {
              record Bounds() {}
              record Vote(int ballot, String value) {}
              record Node(List<Vote> votes, String chosen, List<String> copies) {}
              public Setup setup(Bounds bounds) {
                var votes = List.of(new Vote(2, "b"), new Vote(1, "a"), new Vote(3, "c"));
                return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(votes, "", List.of())));
              }
              record Choose() implements HostAction<Node> {
                public Outcome<Node> step(Node self, Local at) {
                  Vote best = null;
                  var copies = new ArrayList<String>();
                  for (var vote : self.votes) {
                    copies.add(vote.value);
                    if (best == null || vote.ballot < best.ballot) best = vote;
                  }
                  return to(new Node(self.votes, best.value, List.copyOf(copies)));
                }
              }
              record Newest(At<Node> node) implements Invariant {
                public boolean holds() { return !node.state().chosen.equals("a"); }
              }
            }
            """;

    @Test
    void followedValueSelectsItsIterationAndLinksSelectTheOthers(@TempDir Path folder)
            throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(Files.writeString(folder.resolve("Pick.java"), MODEL).toString());
            window.press(KeyCode.F5);
            window.awaitFocus(".explore:checked");
            follow(window, ".copies", "[2]");
            awaitCode(window, "iteration 3 of 3");
            follow(window, ".copies", "[0]");
            awaitCode(window, "iteration 1 of 3");
            assertFalse(Fx.call(() -> code(window)).contains("best.ballot is"));
            follow(window, ".chosen");
            awaitCode(window, "iteration 2 of 3");
            assertTrue(Fx.call(() -> code(window)).contains("best.ballot is true"));

            Fx.run(() -> ((CodeArea) window.node("#step-code .code-area")).showParagraphAtTop(4));
            window.click("#step-code .next-iteration");
            awaitCode(window, "iteration 3 of 3");
            assertTrue(Fx.call(() -> code(window)).contains("best.ballot is false"));
            window.screenshot("loop-iteration");
            window.click("#step-code .previous-iteration");
            awaitCode(window, "iteration 2 of 3");
        }
    }

    private static void follow(OpenWindow window, String... parts) {
        var value = new ValueLocation(1, ValuePath.of("node0", parts));
        Fx.run(() ->
                window.node(".state-tabs")
                        .fireEvent(new FollowValueEvent(List.of(value), Point2D.ZERO)));
    }

    private static void awaitCode(OpenWindow window, String text) {
        window.until(text, () -> code(window).contains(text));
    }

    private static String code(OpenWindow window) {
        return window.all("#step-code .code-area").stream()
                .map(it -> ((CodeArea) it).getText().replaceAll("\\s+", " "))
                .collect(Collectors.joining());
    }
}
