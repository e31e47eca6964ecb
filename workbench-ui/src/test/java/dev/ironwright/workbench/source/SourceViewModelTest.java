package dev.ironwright.workbench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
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
        assertInstanceOf(ModelState.Ready.class, source.stateProperty().get());
        assertEquals(Optional.of(file), source.saveLocationProperty().get());
        assertEquals(List.of(), source.problemsProperty().get());
    }

    @Test
    void builtInProtocolIsReadOnly() {
        open("lock");
        assertEquals(Optional.empty(), source.saveLocationProperty().get());
        assertEquals("Lock.java", source.fileProperty().get().orElseThrow().shortName());
    }

    @Test
    void saveWritesTheFileAndReportsCompileErrors() throws IOException {
        open(file.toString());
        var broken = Relays.text().replace("return skip(\"has no token\");", "return skip(7);");
        edit(broken);
        assertTrue(source.dirtyProperty().get());
        source.save();
        settle();
        assertFalse(source.dirtyProperty().get());
        assertEquals(broken, Files.readString(file));
        assertInstanceOf(ModelState.Broken.class, source.stateProperty().get());
        var problem = source.problemsProperty().get().getFirst();
        assertEquals(Problem.Severity.ERROR, problem.severity());
        var line = broken.lines().toList().get(problem.line() - 1);
        assertTrue(line.contains("skip(7)"), line);
        assertEquals(file.toString(), source.fileProperty().get().orElseThrow().name());
    }

    @Test
    void fileWithCompileErrorsIsStillShown() throws IOException {
        Files.writeString(file, "public class Relay {");
        open(file.toString());
        assertEquals(
                "public class Relay {",
                source.fileProperty().get().orElseThrow().textProperty().get());
        assertFalse(source.problemsProperty().get().isEmpty());
    }

    @Test
    void modelErrorIsReportedWithFileAndLine() throws IOException {
        var text = Relays.text().replace("boolean token, long had", "boolean token, int[] had");
        Files.writeString(
                file, text.replace("self.had", "self.had[0]").replace("had < 2", "had[0] < 2"));
        open(file.toString());
        assertInstanceOf(ModelState.Broken.class, source.stateProperty().get());
        var problem = source.problemsProperty().get().getFirst();
        assertEquals(file.toString(), problem.file());
        assertTrue(problem.line() > 0, problem::toString);
    }

    @Test
    void folderOpensAllSourcesAndSavesTheEditedFile() throws IOException {
        var secondFile = folder.resolve("More.java");
        Files.writeString(
                secondFile, "package dev.ironwright.workbench.fixtures;\nclass More {}\n");
        open(folder.toString());
        assertInstanceOf(ModelState.Ready.class, source.stateProperty().get());
        assertEquals(
                List.of("More.java", "Relay.java"),
                source.filesProperty().get().stream().map(OpenFile::shortName).toList());
        source.show("More.java");
        edit("package dev.ironwright.workbench.fixtures;\nclass More { int x }\n");
        source.save();
        settle();
        assertTrue(Files.readString(secondFile).contains("int x"));
        assertEquals(secondFile.toString(), source.problemsProperty().get().getFirst().file());
    }

    @Test
    void unknownModelNameIsReportedAsALoadError() {
        open("no-such-protocol");
        var broken = assertInstanceOf(ModelState.Broken.class, source.stateProperty().get());
        assertTrue(broken.reason().contains("no-such-protocol"), broken::reason);
    }

    @Test
    void openingASecondModelDiscardsThePendingLoad() {
        source.open("lock");
        source.open(file.toString());
        settle();
        assertTrue(text().contains("class Relay"));
    }

    @Test
    void externalChangeIsReloadedWhenThereAreNoEdits() throws IOException {
        open(file.toString());
        Files.writeString(file, Relays.text() + "// theirs\n");
        poll();
        assertTrue(text().endsWith("// theirs\n"));
        assertFalse(source.dirtyProperty().get());
        assertInstanceOf(ModelState.Ready.class, source.stateProperty().get());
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
        source.save();
        settle();
        assertTrue(Files.readString(file).endsWith("// theirs\n"));
        var conflict = source.conflictingFileProperty().get().orElseThrow();
        assertInstanceOf(
                EditConflict.Changed.class, conflict.conflictProperty().get().orElseThrow());
        source.save();
        settle();
        assertTrue(Files.readString(file).endsWith("// theirs\n"), "not the second time either");
        source.keepMine(conflict);
        source.save();
        settle();
        assertTrue(Files.readString(file).endsWith("// mine\n"));
        assertFalse(source.dirtyProperty().get());
    }

    @Test
    void externalChangeThatMatchesTheEditorTextIsNotAConflict() throws IOException {
        open(file.toString());
        edit(Relays.text() + "// same\n");
        Files.writeString(file, Relays.text() + "// same\n");
        source.save();
        settle();
        assertFalse(source.dirtyProperty().get());
        assertInstanceOf(ModelState.Ready.class, source.stateProperty().get());
    }

    @Test
    void deletedFileIsRecreatedOnlyAfterConfirmation() throws IOException {
        open(file.toString());
        Files.delete(file);
        poll();
        assertTrue(source.dirtyProperty().get());
        source.save();
        settle();
        assertFalse(Files.exists(file));
        source.keepMine(source.conflictingFileProperty().get().orElseThrow());
        source.save();
        settle();
        assertEquals(Relays.text(), Files.readString(file));
        assertFalse(source.dirtyProperty().get());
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
        source.show("Other.java");
        edit("package dev.ironwright.workbench.fixtures;\nclass Mine {}\n");
        Files.delete(folder.resolve("Other.java"));
        poll();
        assertEquals(List.of("Other.java", "Relay.java"), names(), "what was edited stays");
        assertTrue(text().contains("class Mine"));
        source.closeFile(source.conflictingFileProperty().get().orElseThrow());
        settle();
        assertEquals(List.of("Relay.java"), names());
        assertFalse(source.dirtyProperty().get());
    }

    @Test
    void editorKeepsItsTextWhenTheFileBecomesUnreadable() throws IOException {
        open(file.toString());
        Files.delete(file);
        Files.createDirectory(file);
        edit("changed");
        source.save();
        settle();
        var conflict =
                source.conflictingFileProperty().get().orElseThrow().conflictProperty().get();
        assertInstanceOf(EditConflict.Unreadable.class, conflict.orElseThrow());
        assertEquals("changed", text());
        assertTrue(Files.isDirectory(file));
    }

    @Test
    void savePreservesLineEndingsAndByteOrderMark() throws IOException {
        var windows = "\uFEFF" + Relays.text().replace("\n", "\r\n").stripTrailing();
        Files.writeString(file, windows);
        open(file.toString());
        assertFalse(source.dirtyProperty().get());
        edit(text().replace("has no token", "hat kein Token – noch"));
        source.save();
        settle();
        assertEquals(
                windows.replace("has no token", "hat kein Token – noch"), Files.readString(file));
    }

    @Test
    void saveInvokesCallbackOnlyIfTheModelCompiles() {
        open(file.toString());
        var models = new ArrayList<Loaded>();
        source.save(models::add);
        settle();
        assertEquals(1, models.size());
        edit("nonsense");
        source.save(models::add);
        settle();
        assertEquals(1, models.size());
    }

    private List<String> names() {
        return source.filesProperty().get().stream().map(OpenFile::shortName).toList();
    }

    private void poll() {
        source.pollForChanges();
        settle();
    }

    private void open(String spec) {
        source.open(spec);
        settle();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
    }

    private void edit(String text) {
        source.fileProperty().get().orElseThrow().textProperty().set(text);
    }

    private String text() {
        return source.fileProperty().get().orElseThrow().textProperty().get();
    }
}
