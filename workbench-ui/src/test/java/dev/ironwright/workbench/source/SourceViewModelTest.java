package dev.ironwright.workbench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

class SourceViewModelTest {

    @TempDir private Path folder;
    private Path file = Path.of("");
    private final ManualExecutors executors = new ManualExecutors();
    private final SourceViewModel source = new SourceViewModel(Loader::load, executors.threads());

    @BeforeEach
    void writeARelay() throws IOException {
        file = folder.resolve("Relay.java");
        Files.writeString(file, Relays.text());
    }

    @Test
    void openedFileIsCompiledAndWritable() {
        open(file.toString());
        assertInstanceOf(CompilationState.Ready.class, source.compilationStateProperty().get());
        assertEquals(Optional.of(file), source.saveLocationProperty().get());
        assertEquals(List.of(), source.diagnosticsProperty().get());
    }

    @Test
    void commandBetweenTwoPollsIsNotLost() {
        open(file.toString());
        var models = new ArrayList<Loaded>();
        source.pollForChanges();
        executors.runBackgroundTasks();
        source.withCurrentModel(models::add);
        executors.runFxTasks();
        source.pollForChanges();
        settle();
        assertEquals(1, models.size());
    }

    @Test
    void builtInProtocolIsReadOnly() {
        open("lock");
        assertEquals(Optional.empty(), source.saveLocationProperty().get());
        assertEquals("Lock.java", source.displayedFileProperty().get().orElseThrow().shortName());
    }

    @Test
    void saveWritesTheFileAndReportsCompileErrors() throws IOException {
        open(file.toString());
        var broken = Relays.text().replace("return skip(\"has no token\");", "return skip(7);");
        edit(broken);
        assertTrue(source.hasUnsavedChangesProperty().get());
        source.saveAndCompile();
        settle();
        assertFalse(source.hasUnsavedChangesProperty().get());
        assertEquals(broken, Files.readString(file));
        assertInstanceOf(
                CompilationState.LoadFailed.class, source.compilationStateProperty().get());
        var problem = source.diagnosticsProperty().get().getFirst();
        assertEquals(SourceDiagnostic.Severity.ERROR, problem.severity());
        var line = broken.lines().toList().get(problem.line() - 1);
        assertTrue(line.contains("skip(7)"), line);
        assertEquals(file.toString(), source.displayedFileProperty().get().orElseThrow().name());
    }

    @Test
    void fileWithCompileErrorsIsStillShown() throws IOException {
        Files.writeString(file, "public class Relay {");
        open(file.toString());
        assertEquals(
                "public class Relay {",
                source.displayedFileProperty().get().orElseThrow().textProperty().get());
        assertFalse(source.diagnosticsProperty().get().isEmpty());
    }

    @Test
    void modelErrorIsReportedWithFileAndLine() throws IOException {
        var text = Relays.text().replace("boolean token, long had", "boolean token, int[] had");
        Files.writeString(
                file, text.replace("self.had", "self.had[0]").replace("had < 2", "had[0] < 2"));
        open(file.toString());
        assertInstanceOf(
                CompilationState.LoadFailed.class, source.compilationStateProperty().get());
        var problem = source.diagnosticsProperty().get().getFirst();
        assertEquals(file.toString(), problem.filePath());
        assertTrue(problem.line() > 0, problem::toString);
    }

    @Test
    void folderOpensAllSourcesAndSavesTheEditedFile() throws IOException {
        var secondFile = folder.resolve("More.java");
        Files.writeString(
                secondFile, "package dev.ironwright.workbench.fixtures;\nclass More {}\n");
        open(folder.toString());
        assertInstanceOf(CompilationState.Ready.class, source.compilationStateProperty().get());
        assertEquals(
                List.of("More.java", "Relay.java"),
                source.openFilesProperty().get().stream().map(OpenFile::shortName).toList());
        source.showFile("More.java");
        edit("package dev.ironwright.workbench.fixtures;\nclass More { int x }\n");
        source.saveAndCompile();
        settle();
        assertTrue(Files.readString(secondFile).contains("int x"));
        assertEquals(
                secondFile.toString(), source.diagnosticsProperty().get().getFirst().filePath());
    }

    @Test
    void unknownModelNameIsReportedAsALoadError() {
        open("no-such-protocol");
        var broken =
                assertInstanceOf(
                        CompilationState.LoadFailed.class, source.compilationStateProperty().get());
        assertTrue(broken.failureReason().contains("no-such-protocol"), broken::failureReason);
    }

    @Test
    void openingASecondModelDiscardsThePendingLoad() {
        source.openModel("lock");
        source.openModel(file.toString());
        settle();
        assertTrue(text().contains("class Relay"));
    }

    @Test
    void externalChangeIsReloadedWhenThereAreNoEdits() throws IOException {
        open(file.toString());
        Files.writeString(file, Relays.text() + "// theirs\n");
        poll();
        assertTrue(text().endsWith("// theirs\n"));
        assertFalse(source.hasUnsavedChangesProperty().get());
        assertInstanceOf(CompilationState.Ready.class, source.compilationStateProperty().get());
        var models = new ArrayList<Loaded>();
        Files.writeString(file, Relays.text());
        source.withCurrentModel(models::add);
        settle();
        assertEquals(Relays.text(), models.getFirst().sources().files().getFirst().text());
    }

    @Test
    void saveDoesNotOverwriteAnExternalChangeUntilConfirmed() throws IOException {
        open(file.toString());
        edit(Relays.text() + "// mine\n");
        Files.writeString(file, Relays.text() + "// theirs\n");
        source.saveAndCompile();
        settle();
        assertTrue(Files.readString(file).endsWith("// theirs\n"));
        var conflict = source.conflictingFileProperty().get().orElseThrow();
        assertInstanceOf(
                EditConflict.ChangedOnDisk.class, conflict.conflictProperty().get().orElseThrow());
        source.saveAndCompile();
        settle();
        assertTrue(Files.readString(file).endsWith("// theirs\n"), "not the second time either");
        source.keepEditorVersion(conflict);
        source.saveAndCompile();
        settle();
        assertTrue(Files.readString(file).endsWith("// mine\n"));
        assertFalse(source.hasUnsavedChangesProperty().get());
    }

    @Test
    void externalChangeThatMatchesTheEditorTextIsNotAConflict() throws IOException {
        open(file.toString());
        edit(Relays.text() + "// same\n");
        Files.writeString(file, Relays.text() + "// same\n");
        source.saveAndCompile();
        settle();
        assertFalse(source.hasUnsavedChangesProperty().get());
        assertInstanceOf(CompilationState.Ready.class, source.compilationStateProperty().get());
    }

    @Test
    void deletedFileIsRecreatedOnlyAfterConfirmation() throws IOException {
        open(file.toString());
        Files.delete(file);
        poll();
        assertTrue(source.hasUnsavedChangesProperty().get());
        source.saveAndCompile();
        settle();
        assertFalse(Files.exists(file));
        source.keepEditorVersion(source.conflictingFileProperty().get().orElseThrow());
        source.saveAndCompile();
        settle();
        assertEquals(Relays.text(), Files.readString(file));
        assertFalse(source.hasUnsavedChangesProperty().get());
    }

    @Test
    void fileListFollowsExternalRenamesButKeepsEditedFiles() throws IOException {
        var secondFile = folder.resolve("More.java");
        Files.writeString(
                secondFile, "package dev.ironwright.workbench.fixtures;\nclass More {}\n");
        open(folder.toString());
        Files.move(secondFile, folder.resolve("Other.java"));
        poll();
        assertEquals(List.of("Other.java", "Relay.java"), names());
        source.showFile("Other.java");
        edit("package dev.ironwright.workbench.fixtures;\nclass Mine {}\n");
        Files.delete(folder.resolve("Other.java"));
        poll();
        assertEquals(List.of("Other.java", "Relay.java"), names(), "what was edited stays");
        assertTrue(text().contains("class Mine"));
        source.closeFile(source.conflictingFileProperty().get().orElseThrow());
        settle();
        assertEquals(List.of("Relay.java"), names());
        assertFalse(source.hasUnsavedChangesProperty().get());
    }

    @Test
    void editorKeepsItsTextWhenTheFileBecomesUnreadable() throws IOException {
        open(file.toString());
        Files.delete(file);
        Files.createDirectory(file);
        edit("changed");
        source.saveAndCompile();
        settle();
        var conflict =
                source.conflictingFileProperty().get().orElseThrow().conflictProperty().get();
        assertInstanceOf(EditConflict.Unreadable.class, conflict.orElseThrow());
        assertEquals("changed", text());
        assertTrue(Files.isDirectory(file));
    }

    @Test
    void fileInALegacyEncodingIsNotEditedUntilItIsConverted() throws IOException {
        var text = "\n// café\n" + Relays.text();
        Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        open(file.toString());
        var diagnostic = source.diagnosticsProperty().get().getFirst();
        assertEquals(2, diagnostic.line());
        assertTrue(diagnostic.message().contains("save it as UTF-8"), diagnostic::message);
        source.saveAndCompile();
        settle();
        assertEquals(List.of(), names());
        assertEquals(text, Files.readString(file, StandardCharsets.ISO_8859_1));

        Files.writeString(file, text);
        source.pollForChanges();
        settle();
        assertEquals(text, text());
        assertInstanceOf(CompilationState.Ready.class, source.compilationStateProperty().get());
    }

    @Test
    void savePreservesLineEndingsAndByteOrderMark() throws IOException {
        var windows = "\uFEFF" + Relays.text().replace("\n", "\r\n").stripTrailing();
        Files.writeString(file, windows);
        open(file.toString());
        assertFalse(source.hasUnsavedChangesProperty().get());
        edit(text().replace("has no token", "hat kein Token – noch"));
        source.saveAndCompile();
        settle();
        assertEquals(
                windows.replace("has no token", "hat kein Token – noch"), Files.readString(file));
    }

    @Test
    void saveInvokesCallbackOnlyIfTheModelCompiles() {
        open(file.toString());
        var models = new ArrayList<Loaded>();
        source.saveAndCompile(models::add);
        settle();
        assertEquals(1, models.size());
        edit("nonsense");
        source.saveAndCompile(models::add);
        settle();
        assertEquals(1, models.size());
    }

    @Tag("integration")
    @Test
    void filesBesideTheModelAreListedUnlessTheyBelongToAnotherProtocol() throws IOException {
        open(file.toString());
        Files.writeString(folder.resolve("Empty.java"), "");
        Files.writeString(folder.resolve("Broken.java"), "class Broken {");
        Files.writeString(folder.resolve("Other.java"), "class Other implements Protocol<Size> {}");
        Files.writeString(folder.resolve("Size.java"), "record Size() {}");
        poll();
        assertEquals(List.of("Relay.java", "Broken.java", "Empty.java"), names());
        assertEquals(1, source.modelFiles().size());
        edit(text() + "// edited");
        source.checkEdits();
        settle();
        assertEquals(List.of(), source.diagnosticsProperty().get());
    }

    @Test
    void helperInAnotherPackageKeepsItsEditsWhenTheModelStopsUsingIt() throws IOException {
        var helper = Files.createDirectory(folder.resolve("lib")).resolve("Helper.java");
        Files.writeString(helper, "package lib; public class Helper {}");
        Files.writeString(file, Relays.text() + "class User extends lib.Helper {}");
        open(file.toString());
        source.showFile("Helper.java");
        edit("// mine");
        Files.writeString(file, Relays.text());
        poll();
        source.saveAndCompile();
        settle();
        assertEquals("// mine", Files.readString(helper));
    }

    @Test
    void newFileHasTheModelsPackageAndStaysShownDespiteErrorsElsewhere() throws IOException {
        open(file.toString());
        edit(text() + "broken");
        for (var name : List.of("", "Relay", "../Up", "two words", "class")) {
            assertThrows(IllegalArgumentException.class, () -> source.createFile(name), name);
        }
        source.createFile("Claims.java");
        settle();
        assertTrue(text().startsWith("package dev.ironwright.workbench.fixtures;\n"));
        assertEquals(text(), Files.readString(folder.resolve("Claims.java")));
    }

    @Test
    void saveDuringASaveWaitsAndWritesTheLatestText() throws IOException {
        open(file.toString());
        for (var comment : List.of("// first", "// second")) {
            edit(Relays.text() + comment);
            source.saveAndCompile();
        }
        assertEquals(1, executors.runBackgroundTasks());
        settle();
        assertEquals(Relays.text() + "// second", Files.readString(file));
        assertInstanceOf(CompilationState.Ready.class, source.compilationStateProperty().get());
    }

    private List<String> names() {
        return source.openFilesProperty().get().stream().map(OpenFile::shortName).toList();
    }

    private void poll() {
        source.pollForChanges();
        settle();
    }

    private void open(String spec) {
        source.openModel(spec);
        settle();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
    }

    private void edit(String text) {
        source.displayedFileProperty().get().orElseThrow().textProperty().set(text);
    }

    private String text() {
        return source.displayedFileProperty().get().orElseThrow().textProperty().get();
    }
}
