package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests the editor's indentation, completion, renaming, replacement and error markers.
@Tag("integration")
class EditorWindowTest {

    private static final String EDITOR = ".source .styled-text-area";

    @Test
    void editorSupportsAutoIndentCompletionRenameReplaceAndErrorMarks(@TempDir Path folder)
            throws IOException {
        var file = folder.resolve("Relay.java");
        Files.writeString(file, Relays.text());
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open(file.toString());
            window.clickInto(EDITOR);
            assertAutoIndent(window);
            assertCompletionAndRename(window);
            assertReplaceAll(window);
            assertErrorMarkersFollowEdits(window);
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.press(KeyCode.F5); // The model is still compiling.
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
        }
    }

    @Test
    void completionShowsParametersAndDocs(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Relay.java"), Relays.text());
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            window.open(file.toString());
            window.clickInto(EDITOR);
            moveCaret(window, "public final class Relay implements", "{\n");
            window.press(KeyCode.ENTER);
            type(window, "Object first = Relay.");
            window.until("the proposals", () -> window.shows("#completions"));
            window.screenshot("87-completions-small");
            var popup = Fx.call(() -> Nodes.screenBounds(window.node("#completions")));
            assertTrue(Fx.call(() -> Nodes.screenBounds(window.node(".source")).contains(popup)));
            type(window, "pas");
            assertEquals(
                    "(int from, int to, long lap) Packet<Relay.Pass>",
                    window.text(".completion-detail"));
            assertEquals("A packet from one runner to another.", window.text(".completion-doc"));
            window.press(KeyCode.DOWN);
            assertFalse(Fx.call(() -> window.shows(".completion-doc")));
            window.press(KeyCode.UP);
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("87-completions-dark");
        }
    }

    private static void assertAutoIndent(OpenWindow window) {
        moveCaret(window, "public final class Relay implements", "{\n");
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

    private static void assertCompletionAndRename(OpenWindow window) {
        moveCaret(window, "enum Side {\n        LEFT\n    }", "");
        window.press(KeyCode.ENTER);
        type(window, "static boolean has(Runner runner) { return runner.");
        window.until("names", () -> window.shows("#completions"));
        window.screenshot("87-completions");
        type(window, "tok");
        window.press(KeyCode.ENTER);
        type(window, "; }");
        assertTrue(window.text().contains("{ return runner.token; }"), window.text());

        moveCaret(window, "{ return runner.tok", "");
        window.press(KeyCode.F2);
        window.awaitFocus("#prompt-input");
        setFieldText(window, "#prompt-input", "class");
        window.press(KeyCode.ENTER);
        window.until("why not", () -> problem(window).contains("not a valid Java identifier"));
        setFieldText(window, "#prompt-input", "runs");
        window.press(KeyCode.ENTER);
        window.until("the new name", () -> window.text().contains("{ return runner.runs; }"));
        assertTrue(window.text().contains("record Runner(boolean runs, long had)"));
        assertFalse(window.text().contains("self.token"));
        window.awaitFocus(EDITOR);
    }

    private static String problem(OpenWindow window) {
        return ((Labeled) window.node("#prompt-problem")).getText();
    }

    private static void assertReplaceAll(OpenWindow window) {
        window.press(KeyCode.CONTROL, KeyCode.H);
        window.awaitFocus("#find-text");
        setFieldText(window, "#find-text", "LEFT");
        setFieldText(window, "#replace-by", "RIGHT");
        window.screenshot("88-replace");
        window.click("#replace-all");
        assertTrue(window.text().contains("enum Side {\n        RIGHT\n    }"));
        window.press(KeyCode.ESCAPE);
        window.awaitFocus(EDITOR);
    }

    private static void assertErrorMarkersFollowEdits(OpenWindow window) {
        paste(window, "RIGHT\n", "RIGHT; wrong\n");
        window.press(KeyCode.CONTROL, KeyCode.S);
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.LoadFailed.class::isInstance);
        window.until("the mark", () -> !errorMarkedText(window).isEmpty());
        var marks = Fx.call(() -> errorMarkedText(window));
        moveCaret(window, "Protocol<Relay.Bounds> {", "");
        window.press(KeyCode.ENTER);
        window.press(KeyCode.ENTER);
        // Once the new comment is highlighted, the error markers have been redrawn too.
        type(window, "// moved");
        window.until("the highlighted comment", () -> isHighlightedAsComment(window, "// moved"));
        assertEquals(marks, Fx.call(() -> errorMarkedText(window)));
        window.screenshot("89-mistake-after-an-edit");
        paste(window, "RIGHT; wrong\n", "RIGHT\n");
    }

    private static boolean isHighlightedAsComment(OpenWindow window, String text) {
        var area = (CodeArea) window.node(EDITOR);
        return area.getStyleOfChar(area.getText().indexOf(text)).contains("java-comment");
    }

    /// Returns the text that is underlined as an error.
    private static String errorMarkedText(OpenWindow window) {
        var area = (CodeArea) window.node(EDITOR);
        var found = new StringBuilder();
        int offset = 0;
        for (var span : area.getStyleSpans(0, area.getLength())) {
            if (span.getStyle().contains("code-error")) {
                found.append(area.getText(offset, offset + span.getLength())).append(' ');
            }
            offset += span.getLength();
        }
        return found.toString();
    }

    /// Places the caret just after the first occurrence of `after` in the editor. If
    /// `following` is not empty, instead places it after the first character of the next
    /// occurrence of `following` from there.
    private static void moveCaret(OpenWindow window, String after, String following) {
        Fx.run(() -> {
            var area = (CodeArea) window.node(EDITOR);
            int offset = area.getText().indexOf(after) + after.length();
            area.moveTo(
                    following.isEmpty() ? offset : area.getText().indexOf(following, offset) + 1);
        });
    }

    private static void select(OpenWindow window, String text) {
        Fx.run(() -> {
            var area = (CodeArea) window.node(EDITOR);
            int offset = area.getText().indexOf(text);
            assertTrue(offset >= 0, text);
            area.selectRange(offset, offset + text.length());
        });
    }

    private static void paste(OpenWindow window, String old, String text) {
        select(window, old);
        Fx.run(() -> ((CodeArea) window.node(EDITOR)).replaceSelection(text));
    }

    /// Types text into the editor, one key event for each character.
    private static void type(OpenWindow window, String text) {
        window.typeInto(EDITOR, text);
    }

    private static void setFieldText(OpenWindow window, String field, String text) {
        Fx.run(() -> ((TextField) window.node(field)).setText(text));
    }
}
