package dev.ironwright.launcher;

import static dev.ironwright.launcher.DoorModel.assertSucceeds;
import static dev.ironwright.launcher.DoorModel.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.StoredPaths;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests that saved files find their model after their folder is moved or copied.
@Tag("integration")
class MovedFilesTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "., '', .",
        "., '', traces",
        "lock, '', .",
        "' é: #1 ', '', .",
        "model, /Door.java:three, traces"
    })
    void copiedFolderUsesItsOwnModel(String modelFolder, String suffix, String traceFolder)
            throws IOException {
        var mine = folder.resolve("my work");
        var model = DoorModel.writeTo(mine.resolve(modelFolder).normalize());
        Files.writeString(model.resolve("Door.three.variant"), "Three guests.\nset: guests=3\n");
        var traces = Files.createDirectories(mine.resolve(traceFolder));
        var check =
                run(
                        "check",
                        model + suffix,
                        "--trace",
                        traces.resolve("a.itf.json"),
                        "--scenario",
                        traces.resolve("a.scenario"));
        assertTrue(check.out().contains("Violated"), check::toString);

        var moved = Files.move(mine, folder.resolve("theirs")).resolve(traceFolder);
        Files.writeString(Files.createDirectories(model).resolve("Door.java"), "broken");

        assertSucceeds("trace", moved.resolve("a.itf.json"));
        assertSucceeds(
                "scenario",
                moved.resolve("a.scenario"),
                "--scenario",
                folder.resolve("b.scenario"));
        assertSucceeds("scenario", folder.resolve("b.scenario"));
        assertFalse(Files.readString(moved.resolve("a.scenario")).contains(folder.toString()));
        assertFalse(Files.readString(moved.resolve("a.itf.json")).contains(folder.toString()));
    }

    static final class InWorkingDirectory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "project");
        }
    }

    @Test
    void traceThatMovesAloneStillFindsItsModel(
            @TempDir(factory = InWorkingDirectory.class) Path project) throws IOException {
        var mine = DoorModel.writeTo(project.resolve("mine"));
        var trace = mine.resolve("a.itf.json");
        run("check", mine, "--trace", trace);
        assertFalse(Files.readString(trace).contains(project.toString()));
        var mail = Files.createDirectories(folder.resolve("mail/inbox"));
        assertSucceeds("trace", Files.move(trace, mail.resolve("a.itf.json")));
    }

    @Test
    void onlyTheLibrariesInTheFolderMoveWithIt() throws IOException {
        var mine = DoorModel.writeTo(folder.resolve("mine"));
        var outside = Files.createDirectory(folder.resolve("common"));
        var classPath = Files.createDirectory(mine.resolve("lib")) + File.pathSeparator + outside;
        run("check", mine, "--class-path", classPath, "--trace", mine.resolve("a.itf.json"));

        var moved = Files.move(mine, Files.createDirectory(folder.resolve("x")).resolve("y"));

        var file = moved.resolve("a.itf.json");
        assertEquals(
                List.of(moved.resolve("lib"), outside),
                ItfFile.read(Files.readString(file), file).classPath());
    }

    @Test
    void outdatedAbsolutePathIsResolvedUnlessAmbiguous() throws IOException {
        var model = DoorModel.writeTo(folder.resolve("theirs"));
        var paths = new StoredPaths(model.resolve("a.scenario"));

        assertEquals(model + ":bug", paths.findScenarioModel("/gone/mine:bug"));
        assertEquals(
                model.resolve("Door.java").toString(),
                paths.findScenarioModel("C:\\gone\\Door.java"));
        assertEquals("paxso", paths.findScenarioModel("paxso"));
        assertEquals("/gone/Other.java", paths.findScenarioModel("/gone/Other.java"));
        DoorModel.writeTo(model.resolve("v2"));
        assertEquals("/gone/v2/Door.java", paths.findScenarioModel("/gone/v2/Door.java"));
    }

    @Test
    void generatedProjectHasItsModelAndMayLieInTheModelsFolder() throws IOException {
        var model = DoorModel.writeTo(folder);
        var project = model.resolve("server");
        assertSucceeds("generate", model, "--out", project, "--expect", "violated:Fits");
        DoorModel.weakenClaim(model);
        assertSucceeds("generate", model, "--out", project, "--keep");

        assertTrue(
                Files.readString(project.resolve("README.md"))
                        .contains("[Fits.java:2](model-sources/Fits.java#L2)"));
        assertEquals(
                -1,
                Files.mismatch(
                        model.resolve("Fits.java"), project.resolve("model-sources/Fits.java")));
        assertSucceeds("check", project.resolve("model-sources"));
    }
}
