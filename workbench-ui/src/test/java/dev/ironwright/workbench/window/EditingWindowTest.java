package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// Tests errors while typing, imports, the Edit menu, and the jump from a step to the editor.
@Tag("integration")
class EditingWindowTest {

    private static final String EDITOR = ".source .styled-text-area";
    private static final String STEP_CODE = "#step-code .styled-text-area";

    @TempDir private Path folder;

    private Path openRelay(OpenWindow window) throws IOException {
        var file = Files.writeString(folder.resolve("Relay.java"), Relays.text());
        window.open(file.toString());
        window.clickInto(EDITOR);
        return file;
    }

    @Test
    void missingImportIsReportedWhileTypingAndCanBeFixed() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var file = openRelay(window);
            var diagnostics = window.model().source().diagnosticsProperty();
            window.press(KeyCode.CONTROL, KeyCode.END);
            window.typeInto(EDITOR, "interface Sorted extends Comparator<BigInteger> {}");
            window.await(diagnostics, problems -> problems.size() == 2);
            window.screenshot("editor-problems-while-typing");
            window.until(
                    "the edited line above the problems",
                    () ->
                            window.shows(".problems")
                                    && editor(window)
                                            .getCaretBounds()
                                            .filter(caret ->
                                                    caret.getCenterY()
                                                            <= Nodes.screenBounds(
                                                                                    window.node(
                                                                                            ".problems"))
                                                                            .getMinY()
                                                                    + 1)
                                            .isPresent());

            assertEquals(Relays.text(), Files.readString(file));

            window.press(KeyCode.ALT, KeyCode.ENTER);
            window.await(diagnostics, problems -> problems.size() == 1);
            assertTrue(window.text().contains("\nimport java.math.BigInteger;\n"));
            assertEquals(window.text().length(), Fx.call(() -> editor(window).getCaretPosition()));
            window.click(".quick-fix");
            window.await(diagnostics, List::isEmpty);
            assertTrue(window.text().contains("\nimport java.util.Comparator;\n"));
            assertFalse(Fx.call(() -> window.shows(".problems")));

            window.press(KeyCode.CONTROL, KeyCode.END);
            window.typeInto(EDITOR, " interface Step extends Function<Long, Long> {}");
            window.await(diagnostics, problems -> problems.size() == 1);
            window.press(KeyCode.ALT, KeyCode.ENTER);
            window.until("the candidates", () -> window.shows("#completions"));
            window.screenshot("editor-import-candidates");
            window.press(KeyCode.ENTER);
            window.await(diagnostics, List::isEmpty);
            assertTrue(window.text().contains("\nimport java.util.function.Function;\n"));
        }
    }

    @Test
    void completedClassIsImportedAndTheMenusEditTheText() throws IOException {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            openRelay(window);
            window.press(KeyCode.CONTROL, KeyCode.END);
            window.typeInto(EDITOR, "class Cache { Object map = new HashMa");
            var typedText = window.text();
            window.press(KeyCode.CONTROL, KeyCode.SPACE);
            window.until("the proposals", () -> window.shows("#completions"));
            window.press(KeyCode.ENTER);
            var completedText = window.text();
            assertTrue(completedText.endsWith("new HashMap"));
            assertTrue(completedText.contains("\nimport java.util.HashMap;\n"));
            assertEquals(completedText.length(), Fx.call(() -> editor(window).getCaretPosition()));

            MenuBarWindowTest.choose(window, "_Edit", "Undo");
            window.until("the undone completion", () -> window.text().equals(typedText));
            MenuBarWindowTest.choose(window, "_Edit", "Redo");
            window.until("the redone completion", () -> window.text().equals(completedText));
            MenuBarWindowTest.choose(window, "_Edit", "Select all");
            window.contextMenu(EDITOR, "#editor-menu");
            MenuBarWindowTest.chooseInShownMenu("Cut");
            window.until("the empty editor", () -> window.text().isEmpty());
            assertEquals(completedText, Fx.call(() -> Clipboard.getSystemClipboard().getString()));
            MenuBarWindowTest.choose(window, "_Edit", "Paste");
            window.until("the pasted text", () -> window.text().equals(completedText));
            window.press(KeyCode.CONTROL, KeyCode.V);
            assertEquals(completedText.repeat(2), window.text());
        }
    }

    @Test
    void stepLeadsToItsLineEvenAfterTheLineHasMoved() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            openRelay(window);
            Fx.run(() -> window.model().form().options().deadlockProperty().set(false));
            window.press(KeyCode.F5);
            window.awaitFocus(".explore:checked");
            window.until("the values", () -> window.shows("#step-code .note-line"));
            window.click("#edit-step");
            assertCaretLine(window, "A runner takes the token");
            window.press(KeyCode.CONTROL, KeyCode.HOME);
            window.press(KeyCode.ENTER);
            window.press(KeyCode.ENTER);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
            window.screenshot("trace-edit-step");
            window.press(KeyCode.F12);
            assertCaretLine(window, "A runner takes the token");

            window.press(KeyCode.SHIFT, KeyCode.F12);
            window.awaitFocus(".explore:checked");
            var stepCode = (CodeArea) Fx.call(() -> window.node(STEP_CODE));
            Fx.run(() -> {
                int offset = stepCode.getText().indexOf("new Runner(true,");
                var bounds = stepCode.getCharacterBoundsOnScreen(offset, offset + 1).orElseThrow();
                var robot = new Robot();
                robot.mouseMove(bounds.getCenterX(), bounds.getCenterY());
                robot.mouseClick(MouseButton.PRIMARY);
                robot.mouseClick(MouseButton.PRIMARY);
            });
            assertCaretLine(window, "new Runner(true, in.");

            window.press(KeyCode.CONTROL, KeyCode.DIGIT3);
            window.contextMenu(STEP_CODE, "#step-code-menu");
            int clickedLine = Fx.call(() -> lineNumberAtCaret(stepCode)) - 1;
            MenuBarWindowTest.chooseInShownMenu("Edit this line");
            window.awaitFocus(EDITOR);
            assertEquals(clickedLine + 2, Fx.call(() -> editor(window).getCurrentParagraph()));
        }
    }

    /// Wrapped rows and values have no number, and belong to the line above them.
    private static int lineNumberAtCaret(CodeArea code) {
        return IntStream.iterate(code.getCurrentParagraph(), row -> row >= 0, row -> row - 1)
                .mapToObj(row -> ((Label) code.getParagraphGraphic(row)).getText().strip())
                .filter(number -> !number.isEmpty())
                .map(Integer::parseInt)
                .findFirst()
                .orElseThrow();
    }

    private static void assertCaretLine(OpenWindow window, String expectedText) {
        window.await(window.model().pageProperty(), Page.MODEL::equals);
        window.awaitFocus(EDITOR);
        var line = Fx.call(() -> editor(window).getText(editor(window).getCurrentParagraph()));
        assertTrue(line.contains(expectedText), line);
    }

    private static CodeArea editor(OpenWindow window) {
        return (CodeArea) window.node(EDITOR);
    }
}
