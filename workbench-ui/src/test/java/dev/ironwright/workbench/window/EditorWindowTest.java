package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.ModelState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests the editor's indentation, completion, renaming, replacement and error markers.
class EditorWindowTest {

    private static final String EDITOR = ".source .styled-text-area";

    @Test
    void theEditorHelpsToWrite(@TempDir Path folder) throws IOException {
        var file = folder.resolve("Relay.java");
        Files.writeString(file, Relays.text());
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open(file.toString());
            window.clickInto(EDITOR);
            linesAreIndented(window);
            namesAreCompletedAndRenamed(window);
            textIsReplaced(window);
            mistakesStayWhereTheyAre(window);
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.press(KeyCode.F5); // It is being compiled.
            window.await(window.model().run().stateProperty(), RunState.Finished.class::isInstance);
        }
    }

    @Test
    void completionShowsParametersAndDocs(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Relay.java"), Relays.text());
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            window.open(file.toString());
            window.clickInto(EDITOR);
            caret(window, "public final class Relay implements", "{\n");
            window.press(KeyCode.ENTER);
            type(window, "Object first = Relay.");
            window.until("the proposals", () -> window.shows("#completions"));
            window.picture("87-completions-small");
            var popup = Fx.call(() -> Nodes.box(window.node("#completions")));
            assertTrue(Fx.call(() -> Nodes.box(window.node(".source")).contains(popup)));
            type(window, "pas");
            assertEquals(
                    "(int from, int to, long lap) Packet<Relay.Pass>",
                    window.text(".completion-detail"));
            assertEquals("A packet from one runner to another.", window.text(".completion-doc"));
            window.press(KeyCode.DOWN);
            assertEquals("", window.text(".completion-doc"));
            window.press(KeyCode.UP);
            Fx.run(() -> window.appearance().toggle());
            window.picture("87-completions-dark");
        }
    }

    private static void linesAreIndented(OpenWindow window) {
        caret(window, "public final class Relay implements", "{\n");
        window.press(KeyCode.ENTER);
        type(window, "enum Side {");
        window.press(KeyCode.ENTER);
        type(window, "LEFT");
        window.press(KeyCode.ENTER);
        type(window, "}");
        assertTrue(
                window.text().contains("{\n    enum Side {\n        LEFT\n    }\n"), window.text());
        select(window, "    enum Side {\n        LEFT\n    }");
        window.press(KeyCode.TAB);
        assertTrue(window.text().contains("\n        enum Side {\n            LEFT\n        }\n"));
        window.press(KeyCode.SHIFT, KeyCode.TAB);
        assertTrue(window.text().contains("\n    enum Side {\n        LEFT\n    }\n"));
    }

    private static void namesAreCompletedAndRenamed(OpenWindow window) {
        caret(window, "enum Side {\n        LEFT\n    }", "");
        window.press(KeyCode.ENTER);
        type(window, "static boolean has(Runner runner) { return runner.");
        window.until("names", () -> window.shows("#completions"));
        window.picture("87-completions");
        type(window, "tok");
        window.press(KeyCode.ENTER);
        type(window, "; }");
        assertTrue(window.text().contains("{ return runner.token; }"), window.text());

        caret(window, "{ return runner.tok", "");
        window.press(KeyCode.F2);
        window.focused("#new-name");
        write(window, "#new-name", "class");
        window.press(KeyCode.ENTER);
        window.until("why not", () -> problem(window).contains("not a valid Java identifier"));
        write(window, "#new-name", "runs");
        window.press(KeyCode.ENTER);
        window.until("the new name", () -> window.text().contains("{ return runner.runs; }"));
        assertTrue(window.text().contains("record Runner(boolean runs, long had)"));
        assertFalse(window.text().contains("self.token"));
        window.focused(EDITOR);
    }

    private static String problem(OpenWindow window) {
        return ((Labeled) window.node("#rename-problem")).getText();
    }

    private static void textIsReplaced(OpenWindow window) {
        window.press(KeyCode.CONTROL, KeyCode.H);
        window.focused("#find-text");
        write(window, "#find-text", "LEFT");
        write(window, "#replace-by", "RIGHT");
        window.picture("88-replace");
        window.click("#replace-all");
        assertTrue(window.text().contains("enum Side {\n        RIGHT\n    }"));
        window.press(KeyCode.ESCAPE);
        window.focused(EDITOR);
    }

    private static void mistakesStayWhereTheyAre(OpenWindow window) {
        paste(window, "RIGHT\n", "RIGHT; wrong\n");
        window.press(KeyCode.CONTROL, KeyCode.S);
        window.await(window.model().source().stateProperty(), ModelState.Broken.class::isInstance);
        window.until("the mark", () -> !marked(window).isEmpty());
        var marks = Fx.call(() -> marked(window));
        caret(window, "Protocol<Relay.Bounds> {", "");
        window.press(KeyCode.ENTER);
        window.press(KeyCode.ENTER);
        // Once the new comment is highlighted, the error markers have been redrawn too.
        type(window, "// moved");
        window.until("the highlighted comment", () -> isHighlightedAsComment(window, "// moved"));
        assertEquals(marks, Fx.call(() -> marked(window)));
        window.picture("89-mistake-after-an-edit");
        paste(window, "RIGHT; wrong\n", "RIGHT\n");
    }

    private static boolean isHighlightedAsComment(OpenWindow window, String text) {
        var area = (CodeArea) window.node(EDITOR);
        return area.getStyleOfChar(area.getText().indexOf(text)).contains("java-comment");
    }

    /// Returns the text that is underlined as an error.
    private static String marked(OpenWindow window) {
        var area = (CodeArea) window.node(EDITOR);
        var found = new StringBuilder();
        int at = 0;
        for (var span : area.getStyleSpans(0, area.getLength())) {
            if (span.getStyle().contains("code-error")) {
                found.append(area.getText(at, at + span.getLength())).append(' ');
            }
            at += span.getLength();
        }
        return found.toString();
    }

    /// Puts the caret behind the first of these and what follows it.
    private static void caret(OpenWindow window, String after, String then) {
        Fx.run(() -> {
            var area = (CodeArea) window.node(EDITOR);
            int at = area.getText().indexOf(after) + after.length();
            area.moveTo(then.isEmpty() ? at : area.getText().indexOf(then, at) + 1);
        });
    }

    private static void select(OpenWindow window, String text) {
        Fx.run(() -> {
            var area = (CodeArea) window.node(EDITOR);
            int at = area.getText().indexOf(text);
            assertTrue(at >= 0, text);
            area.selectRange(at, at + text.length());
        });
    }

    private static void paste(OpenWindow window, String old, String text) {
        select(window, old);
        Fx.run(() -> ((CodeArea) window.node(EDITOR)).replaceSelection(text));
    }

    /// Types as a keyboard does, sign by sign.
    private static void type(OpenWindow window, String text) {
        window.typeInto(EDITOR, text);
    }

    private static void write(OpenWindow window, String field, String text) {
        Fx.run(() -> ((TextField) window.node(field)).setText(text));
    }
}
