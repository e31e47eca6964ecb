package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Checks that edits survive external file changes, closing the window and crashes.
@Tag("integration")
class UnsavedEditsWindowTest {

    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void saveCopyAsksBeforeOverwritingAFile() throws IOException {
        var existing = folder.resolve("Peterson.java");
        var other = folder.resolve("Peterson2.java");
        Files.writeString(existing, "// mended by hand\n");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("peterson");
            window.chooseFiles(existing, existing, other);
            window.click("#save-copy");
            window.until("the question", () -> showsDialog(window));
            window.screenshot("50-replace");
            window.click("#answer-cancel");
            assertEquals("// mended by hand\n", Files.readString(existing));
            window.click("#save-copy");
            window.until("the question", () -> showsDialog(window));
            window.click("#answer-1");
            window.until("the copy", () -> modelNameOrPath(window).equals(other.toString()));
            assertEquals("// mended by hand\n", Files.readString(existing));
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
        }
    }

    @Tag("extended")
    @Test
    void copyOfAMultiFileModelIsSavedToANewFolder() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("iron-kv");
            int count = window.model().source().openFilesProperty().get().size();
            var copy = folder.resolve("copy");
            window.chooseFiles(copy);
            window.click("#save-copy");
            window.until("the copy", () -> modelNameOrPath(window).equals(copy.toString()));
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
            assertEquals(count, window.model().source().openFilesProperty().get().size());
            assertTrue(window.model().source().saveLocationProperty().get().isPresent());
        }
    }

    @Test
    void externalChangeIsReloadedUnlessItConflictsWithEdits() throws IOException {
        var file = writeRelay();
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open(file.toString());
            Files.writeString(file, "// theirs\n" + Relays.text());
            window.until("the new text", () -> window.text().startsWith("// theirs"));
            edit(window, "mine");
            Files.writeString(file, "// again\n" + Relays.text());
            window.press(KeyCode.F5);
            window.until("the question", () -> hasConflict(window));
            assertEquals("// again\n" + Relays.text(), Files.readString(file));
            assertEquals(Page.MODEL, window.model().pageProperty().get());
            window.click("#show-difference");
            window.screenshot("51-changed-elsewhere");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("52-changed-elsewhere-dark");
            var copy = folder.resolve("Mine.java");
            window.chooseFiles(copy);
            window.click("#save-mine-as");
            window.until("their text", () -> window.text().startsWith("// again"));
            assertTrue(Files.readString(copy).startsWith("mine"));
            window.clickInto(".source .styled-text-area");
            window.press(KeyCode.CONTROL, KeyCode.Z);
            window.until("my text again", () -> window.text().startsWith("mine"));
        }
    }

    @Tag("extended")
    @Test
    void conflictCanBeResolvedWithTheEditorOrDiskVersion() throws IOException {
        var file = writeRelay();
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.open(file.toString());
            edit(window, "mine");
            Files.writeString(file, "// theirs\n" + Relays.text());
            window.until("the question", () -> hasConflict(window));
            window.click("#keep-mine");
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.until("the save", () -> !dirty(window));
            assertTrue(Files.readString(file).startsWith("mine"));
            edit(window, "more");
            Files.writeString(file, Relays.text());
            window.until("the question", () -> hasConflict(window));
            window.click("#take-theirs");
            window.until("their text", () -> window.text().equals(Relays.text()));
            Files.delete(file);
            window.until("the question", () -> hasConflict(window));
            window.screenshot("53-deleted-dark");
            window.click("#write-again");
            window.until("the save", () -> !dirty(window));
            assertEquals(Relays.text(), Files.readString(file));
        }
    }

    @Tag("extended")
    @Test
    void openingAnotherModelAsksToSaveEdits() throws IOException {
        var file = writeRelay();
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.open(file.toString());
            edit(window, "mine");
            window.press(KeyCode.CONTROL, KeyCode.B);
            window.clickLine(".library-tree", "die-hard");
            window.until("the question", () -> showsDialog(window));
            window.screenshot("54-unsaved-dark");
            window.press(KeyCode.ESCAPE);
            assertFalse(showsDialog(window));
            assertTrue(window.text().startsWith("mine"));
            assertEquals(file.toString(), modelNameOrPath(window));
            window.clickLine(".library-tree", "die-hard");
            window.click("#answer-1");
            window.until("the other model", () -> modelNameOrPath(window).equals("die-hard"));
            assertTrue(Files.readString(file).startsWith("mine"));
        }
    }

    @Test
    void closingTheWindowAsksToSaveEdits() throws IOException {
        var file = writeRelay();
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open(file.toString());
            edit(window, "mine");
            window.close("stays");
            window.click("#answer-cancel");
            window.close("stays");
            window.click("#answer-1");
            Fx.until("the end", () -> !window.isShown(), () -> "it is open");
            assertTrue(Files.readString(file).startsWith("mine"));
        }
    }

    @Tag("extended")
    @Test
    void closingDuringASearchAsksForConfirmation() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("two-phase-commit");
            window.setBound("resourceManagers", "9");
            window.press(KeyCode.F5);
            window.await(window.model().searchRun().stateProperty(), RunState::isRunning);
            window.close("stays");
            window.screenshot("55-close-while-searching");
            window.click("#answer-cancel");
            assertTrue(window.model().searchRun().isRunning().get());
            window.close("stays");
            window.click("#answer-1");
            Fx.until("the end", () -> !window.isShown(), () -> "it is open");
        }
    }

    @Test
    void unsavedEditsAreRecoveredAfterACrash() throws IOException {
        var file = writeRelay();
        var backups = folder.resolve("settings").resolve("unsaved");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800, settings())) {
            window.open(file.toString());
            edit(window, "mine");
            window.until("the kept text", () -> containsBackupWith(backups, "mine"));
        }
        // Rename the backup, because a running process's own backup is not offered.
        Files.move(backupsIn(backups).getFirst(), backups.resolve("1-1.unsaved"));
        Files.writeString(file, "// theirs\n" + Relays.text());
        try (var window = new OpenWindow(Theme.DARK, 1280, 800, settings())) {
            window.until("the question", () -> showsDialog(window));
            window.screenshot("56-recover-dark");
            window.click("#answer-1");
            window.until("my text", () -> window.text().startsWith("mine"));
            window.until("the question about theirs", () -> hasConflict(window));
            assertTrue(Files.readString(file).startsWith("// theirs"));
            window.click("#keep-mine");
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.until("the save", () -> !dirty(window));
            assertTrue(Files.readString(file).startsWith("mine"));
            window.until("an empty folder", () -> backupsIn(backups).isEmpty());
        }
    }

    private FileSettings settings() {
        return new FileSettings(
                folder.resolve("settings").resolve("window.properties"),
                error -> {
                    throw new AssertionError(error);
                });
    }

    private static boolean containsBackupWith(Path folder, String text) {
        var files = backupsIn(folder);
        try {
            return !files.isEmpty() && Files.readString(files.getFirst()).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads only the names, because the window may delete a backup at any time after a save.
    private static List<Path> backupsIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.filter(each -> each.toString().endsWith(".unsaved")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path writeRelay() throws IOException {
        return Files.writeString(folder.resolve("Relay.java"), Relays.text());
    }

    private static void edit(OpenWindow window, String text) {
        window.clickInto(".source .styled-text-area");
        window.press(KeyCode.CONTROL, KeyCode.HOME);
        window.type(text);
        window.until("the typed text", () -> window.text().startsWith(text));
    }

    private static boolean showsDialog(OpenWindow window) {
        return window.model().questions().confirmationProperty().get().isPresent();
    }

    private static boolean hasConflict(OpenWindow window) {
        return window.model().source().conflictingFileProperty().get().isPresent();
    }

    private static boolean dirty(OpenWindow window) {
        return window.model().source().hasUnsavedChangesProperty().get();
    }

    private static String modelNameOrPath(OpenWindow window) {
        return window.model().source().modelNameOrPathProperty().get();
    }
}
