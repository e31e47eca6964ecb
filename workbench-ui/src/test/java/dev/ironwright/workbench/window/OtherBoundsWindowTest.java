package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests the Claims page and the export for a model that holds only within reduced bounds.
@Tag("extended")
class OtherBoundsWindowTest {

    private static final String COUNTER_MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Counter implements Protocol<Counter.Bounds> {
                record Bounds(@Default("4") int rounds) {}

                record Host(int sent, int confirmed) {}

                record Receipt(int round) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, at -> Outcome.to(new Host(0, 0)));
                }

                record Send(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (self.sent >= bounds.rounds()) return skip("is in round 4");
                        int round = self.sent + 1;
                        return to(new Host(round, self.confirmed))
                                .send(at.next(), new Receipt(round == 4 ? 5 : round));
                    }
                }

                record Confirm() implements Receive<Host, Receipt> {
                    public Outcome<Host> step(Host self, Packet<Receipt> in, Local at) {
                        return to(new Host(self.sent, in.message().round()));
                    }
                }

                record Wait() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return to(self);
                    }
                }

                record OnlySentRounds(At<Host> host) implements Invariant {
                    public boolean holds() {
                        return host.state().confirmed <= host.state().sent;
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private Path checkWithThreeRounds(OpenWindow window) throws IOException {
        var file = Files.writeString(folder.resolve("Counter.java"), COUNTER_MODEL);
        window.open(file.toString());
        window.setBound("rounds", "3");
        window.press(KeyCode.F5);
        window.await(
                window.model().searchRun().stateProperty(), RunState.Finished.class::isInstance);
        return file;
    }

    @Test
    void violationAtOtherBoundsFailsTheClaimWithATraceAndDisablesInsertAll() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var file = checkWithThreeRounds(window);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
            window.until(
                    "the coverage",
                    () ->
                            window.all(".table-cell").stream()
                                    .anyMatch(cell -> Nodes.containsText(cell, "is in round 4 (")));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            assertEquals("holds: 1 claim · at rounds=3 (default 4)", window.text(".banner-detail"));
            ProofWindowTest.chooseMore(window, "Infer lemmas");
            var lemmas = ProofWindowTest.awaitResult(window).suggestions();
            window.screenshot("lemmas-with-known-violation");
            assertTrue(Fx.call(() -> window.shows(".banner-bad")));
            assertTrue(window.text(".banner-detail").startsWith("violated: 1 claim · at rounds=4"));
            assertTrue(Fx.call(() -> window.node("#insert-lemmas").isDisabled()));

            window.click(".why .open-trace");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            var trace = window.model().trace().displayedTraceProperty().get().orElseThrow();
            assertEquals("violates OnlySentRounds", trace.title());
            assertEquals("rounds=4", trace.configuredModel().describeBounds());

            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            window.click(".insert-lemma");
            window.await(window.model().claims().rowsProperty(), rows -> rows.size() == 2);
            assertTrue(Files.readString(file).contains("record " + lemmas.getFirst().name() + "("));
        }
    }

    @Test
    void exportEndsWithItsVerdictFilesAndCommandsAndCanKeepEdits() throws IOException {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            checkWithThreeRounds(window);
            window.setBound("rounds", "4");
            window.chooseFolder(folder);
            window.press(KeyCode.SHIFT, KeyCode.F9);
            window.until("the export", () -> window.shows("#export-files"));
            window.screenshot("export-violated");
            assertTrue(
                    window.text(".banner-headline").endsWith("but the model has a known failure"));
            window.click("#export-folder");
            var project = window.shownFolder().orElseThrow();
            assertPreviewShowsAHostClass(window, project);
            var filePaths =
                    window.model()
                            .analyses()
                            .codeExport()
                            .followUpProperty()
                            .get()
                            .writtenProject()
                            .orElseThrow()
                            .filePaths();
            assertTrue(filePaths.contains("pom.xml"));
            assertTrue(filePaths.stream().allMatch(path -> Files.exists(project.resolve(path))));
            var commands =
                    Fx.call(() ->
                            ((TextArea) window.node("#export-commands .text-area")).getText());
            assertTrue(
                    commands.contains(project.toString()) && commands.contains("\n./mvnw package"),
                    commands);
            window.click("#export-trace");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            assertTrue(window.text(".banner-headline").contains("violates OnlySentRounds"));

            var editedPom = Files.readString(project.resolve("pom.xml")) + "<!-- mine -->\n";
            Files.writeString(project.resolve("pom.xml"), editedPom);
            window.setBound("rounds", "3");
            window.press(KeyCode.SHIFT, KeyCode.F9);
            window.until("the rejection", () -> window.shows("#keep-edits"));
            window.screenshot("export-edited");
            assertTrue(window.text(".banner-detail").contains("you have edited pom.xml"));
            window.click("#keep-edits");
            window.until("the second export", () -> window.shows("#export-files"));
            window.screenshot("export-kept");
            assertTrue(Fx.call(() -> window.shows(".banner-bad")));
            assertTrue(
                    window.text(".banner-detail")
                            .contains("OnlySentRounds is violated at rounds=4"));
            assertEquals(editedPom, Files.readString(project.resolve("pom.xml")));

            window.setBound("rounds", "4");
            assertFalse(Fx.call(() -> window.shows(".banner")));
        }
    }

    private static void assertPreviewShowsAHostClass(OpenWindow window, Path project)
            throws IOException {
        window.until("the preview", () -> !window.shows("#export-preview .text-area"));
        var code = Fx.call(() -> ((CodeArea) window.node("#export-preview .code-area")).getText());
        assertEquals(Files.readString(project.resolve(window.text("#export-path"))), code);
        assertTrue(code.contains("public Step "), code);
    }
}
