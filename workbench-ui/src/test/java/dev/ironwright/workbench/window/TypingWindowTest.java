package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.theme.Theme;

import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.robot.Robot;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes models with the keyboard alone, and checks that every key arrives where it should.
@Tag("integration")
class TypingWindowTest {

    private static final String EDITOR = ".source .styled-text-area";

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.Set;

            /// Members greet a registry. It doesn't answer {
            public final class Join implements Protocol<Join.Bounds> {
                record Bounds(@Default("2") int members) {}

                /// Knows the members.
                record Registry(Set<HostId> known) {}

                record Member(boolean joined) {}

                record Hello() implements Message {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Registry.class, 1, _ -> Outcome.to(new Registry(Set.of())))
                            .hosts(Member.class, bounds.members(), _ -> {
                                char brace = '}'; // e.g. (
                                return Outcome.to(new Member(brace == '{'));
                            });
                }

                /* A brace in a comment:
                } */
                record Greet()
                        implements HostAction<Member> {
                    public Outcome<Member> step(
                            Member self,
                            Local at) {
                        if (self.joined
                                && at.index() > 5) {
                            return skip("no \\"}\\" here.");
                        } else {
                            var next =
                                    new Member(!self.joined);
                            return to(next).send(at.host(Registry.class), new Hello());
                        }
                    }
                } // after
            }
            """;

    @TempDir private Path folder;
    private final OpenWindow window = new OpenWindow(Theme.LIGHT, 1366, 768);

    @AfterEach
    void closeWindow() {
        window.close();
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void modelTypedIntoAnEmptyFileComesOutUnchanged(boolean typesIndentation) throws IOException {
        window.chooseFiles(folder.resolve("join"));
        window.press(KeyCode.CONTROL, KeyCode.N);
        window.click("#answer-4");
        window.awaitFocus(EDITOR);
        window.press(KeyCode.CONTROL, KeyCode.A);
        window.press(KeyCode.DELETE);
        window.screenshot("editor-empty-file");
        var keys = typesIndentation ? MODEL : MODEL.replaceAll("(?m)^ +", "");
        int pause = keys.indexOf("joined\n");
        window.typeKeys(keys.substring(0, pause));
        awaitShown("#completions");
        window.typeKeys(keys.substring(pause));
        assertEquals(MODEL, window.text());
        saveAndAwaitModel();
        assertEquals(MODEL, Files.readString(folder.resolve("join/Join.java")));
    }

    @Test
    void typingContinuesAfterEveryInterruption() throws IOException {
        var file = openModel();
        moveCaretAfter("// after");
        window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
        window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
        window.typeKeys(" keys");
        window.click("#page-search");
        window.click("#page-model");
        window.typeKeys(" pages");
        window.click(".toolbar > .button");
        window.typeKeys(" button");
        window.press(KeyCode.CONTROL, KeyCode.N);
        window.click("#answer-cancel");
        window.typeKeys(" dialog");
        window.whileBusy(() -> {
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.typeKeys(" save");
        });
        saveAndAwaitModel();
        Files.writeString(file, "// top\n" + Files.readString(file) + "// end\n");
        window.until("the reloaded text", () -> window.text().startsWith("// top"));
        window.typeKeys(" reload");
        assertTrue(
                window.text().contains("// after keys pages button dialog save reload\n"),
                window::text);

        window.press(KeyCode.CONTROL, KeyCode.G);
        window.typeKeys("7\n");
        var text = window.text();
        window.press(KeyCode.CONTROL, KeyCode.SLASH);
        assertEquals(text.replace("record Bounds", "// record Bounds"), window.text());
        window.press(KeyCode.CONTROL, KeyCode.A);
        window.press(KeyCode.CONTROL, KeyCode.SLASH);
        assertTrue(window.text().contains("\n// /// Members"));
        window.press(KeyCode.CONTROL, KeyCode.SLASH);
        assertEquals(text.replace("record Bounds", "// record Bounds"), window.text());
    }

    @Tag("extended")
    @Test
    void stubAndMethodOfValuesAreCompletedInAnUnclosedRecord() throws IOException {
        openModel();
        moveCaretAfter("int members) {}");
        window.typeKeys("\nrecord Register() implements Receive<Registry, Hello> {");
        window.press(KeyCode.CONTROL, KeyCode.SPACE);
        awaitShown("#completions");
        window.screenshot("editor-stub");
        window.typeKeys("\nreturn to(new Registry(plu");
        window.press(KeyCode.CONTROL, KeyCode.SPACE);
        awaitShown("#completions");
        window.typeKeys("\nself.known, in.source())));");
        var action =
                """
                record Register() implements Receive<Registry, Hello> {
                    @Override
                    public Outcome<Registry> step(Registry self, Packet<Hello> in, Local at) {
                        return to(new Registry(plus(self.known, in.source())));
                    }
                }
                """;
        assertTrue(window.text().contains(action.indent(4)), window::text);
        assertTrue(window.text().startsWith("import static dev.ironwright.protocols.Values.*;\n"));
        saveAndAwaitModel();
    }

    @Tag("extended")
    @Test
    void newFileGetsQuickFixesAndLeadsToDefinitions() throws IOException {
        openModel();
        window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.N);
        window.typeKeys("Claims\nrecord Few(At<Registry> host) implements Invariant {}");
        window.press(KeyCode.ALT, KeyCode.ENTER);
        window.until("the qualifier", () -> window.text().contains("At<Join.Registry>"));
        window.press(KeyCode.ALT, KeyCode.ENTER);
        window.until("the stub", () -> window.text().contains("public boolean holds() {"));
        window.typeKeys("return plus(host.state().known(), host.id()).size() < 9;");
        window.await(
                window.model().source().diagnosticsProperty(),
                problems -> problems.toString().contains("hint"));
        window.screenshot("editor-hint");
        window.click(".quick-fix");
        window.until("the import", () -> window.text().startsWith("import static"));
        saveAndAwaitModel();
        assertFalse(Fx.call(() -> window.shows("#unused-file")));

        Fx.run(() -> new Robot().mouseMove(screenPositionOf("Registry")));
        awaitShown("#documentation");
        assertEquals("Knows the members.", window.text("#documentation .completion-doc"));
        moveCaretAfter("return plus");
        window.press(KeyCode.CONTROL, KeyCode.I);
        awaitShown("#documentation");
        assertTrue(window.text(".completion-signature").contains(" plus(Set<"));
        window.screenshot("editor-documentation");
        moveCaretAfter(".kno");
        window.press(KeyCode.F12);
        awaitCaretBefore("known) {}");
        window.press(KeyCode.SHIFT, KeyCode.F12);
        awaitCaretBefore("wn");
        window.press(KeyCode.F12);
        awaitCaretBefore("known) {}");

        window.press(KeyCode.CONTROL, KeyCode.PAGE_DOWN);
        controlClick("Join.");
        awaitCaretBefore("Join implements");

        Files.writeString(
                folder.resolve("More.java"),
                "import dev.ironwright.protocols.*; record More(At<Join.Member> host) implements"
                        + " Invariant {}");
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.LoadFailed.class::isInstance);
        window.click(".problem-place");
        awaitCaretBefore("record More");
    }

    private Path openModel() throws IOException {
        var file = Files.writeString(folder.resolve("Join.java"), MODEL);
        window.open(file.toString());
        window.awaitFocus(EDITOR);
        return file;
    }

    private void saveAndAwaitModel() {
        var source = window.model().source();
        window.press(KeyCode.CONTROL, KeyCode.S);
        window.until(
                "the compiled model",
                () ->
                        !source.hasUnsavedChangesProperty().get()
                                && source.compilationStateProperty().get()
                                        instanceof CompilationState.Ready);
    }

    private void awaitShown(String selector) {
        window.until(selector, () -> window.shows(selector));
    }

    private void awaitCaretBefore(String text) {
        window.until(
                "the caret before " + text,
                () ->
                        editor().isFocused()
                                && window.text().startsWith(text, editor().getCaretPosition()));
    }

    private void moveCaretAfter(String text) {
        Fx.run(() -> editor().moveTo(window.text().indexOf(text) + text.length()));
    }

    private Point2D screenPositionOf(String text) {
        int offset = window.text().indexOf(text);
        var bounds = editor().getCharacterBoundsOnScreen(offset, offset + 3).orElseThrow();
        return new Point2D(bounds.getCenterX(), bounds.getCenterY());
    }

    /// Fires the event directly, because the headless robot's clicks have no modifiers.
    private void controlClick(String text) {
        Fx.run(() -> {
            var point = editor().localToScene(editor().screenToLocal(screenPositionOf(text)));
            editor().fireEvent(
                            new MouseEvent(
                                    MouseEvent.MOUSE_CLICKED,
                                    point.getX(),
                                    point.getY(),
                                    0,
                                    0,
                                    MouseButton.PRIMARY,
                                    1,
                                    false,
                                    true,
                                    false,
                                    true,
                                    false,
                                    false,
                                    false,
                                    false,
                                    false,
                                    true,
                                    null));
        });
    }

    private CodeArea editor() {
        return (CodeArea) window.node(EDITOR);
    }
}
