package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.session.WorkbenchViewModel;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Opens a page, a trace and a scenario whose model writes a marker file.
@Tag("extended")
class FilesWithForeignCodeTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Shared implements Protocol<Shared.Bounds> {
                record Bounds() {}
                record Node(int count) {}
                public Setup setup(Bounds bounds) {
                    util.Log.started();
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0))).mayStop();
                }
                record Count() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return self.count == 1 ? skip("is done") : to(new Node(1));
                    }
                }
            }
            """;
    private static final String HELPER =
            """
            package util;
            public class Log {
                public static void started() {
                    try {
                        new java.io.File("MARKER").createNewFile();
                    } catch (Exception e) {}
                }
            }
            """;

    @TempDir private static Path folder;

    private final NoticesViewModel notices = new NoticesViewModel();
    private final WorkbenchViewModel window =
            new WorkbenchViewModel(
                    BackendServices.production(),
                    Settings.inMemory(),
                    new Threads(Runnable::run, Runnable::run, notices::reportError),
                    notices);

    @BeforeAll
    static void writeFiles() throws IOException {
        Files.writeString(folder.resolve("Shared.java"), MODEL);
        Files.writeString(
                Files.createDirectory(folder.resolve("util")).resolve("Log.java"),
                HELPER.replace("MARKER", path("marker").replace('\\', '/')));
        var run =
                Run.of(
                        "scenario",
                        path("Shared.java"),
                        "--until",
                        "node0.count == 1",
                        "--scenario",
                        path("run.scenario"),
                        "--trace",
                        path("run.itf.json"),
                        "--save-as",
                        path("run.html"));
        assertEquals(0, run.exit(), run.err());
    }

    @BeforeEach
    void deleteMarker() throws IOException {
        Files.deleteIfExists(folder.resolve("marker"));
    }

    @ParameterizedTest
    @CsvSource({
        "scenario, run.html",
        "scenario, run.scenario",
        "trace, run.itf.json",
        "reduce, run.itf.json"
    })
    void commandRunsTheModelOnlyIfTheUserNamesIt(String command, String file) {
        var stopped = Run.of(command, path(file));
        assertFalse(hasRun());
        assertEquals(151, stopped.exit(), stopped.err());
        assertTrue(stopped.err().contains("Log.java:5"), stopped.err());
        var named = Run.of(command, path(file), path("Shared.java"));
        assertEquals(0, named.exit(), named.err());
        assertTrue(hasRun());
    }

    @ParameterizedTest
    @ValueSource(strings = {"run.html", "run.scenario", "run.itf.json"})
    void windowRunsTheModelOnlyIfTheUserConfirms(String file) {
        var dialog = window.questions().confirmationProperty();
        window.open(path(file));
        assertTrue(dialog.get().orElseThrow().text().contains("Log.java:5"));
        window.questions().cancel();
        assertFalse(hasRun());

        window.open(path(file));
        window.questions().choose(dialog.get().orElseThrow().choices().getFirst());
        assertTrue(hasRun());
        assertTrue(window.explore().explorationTree().isPresent());

        window.open(path(file));
        assertTrue(dialog.get().isEmpty(), "the model is open now");
    }

    @Test
    void comparisonWithATraceAsksToo() {
        window.traceFiles().compareWithFile(folder.resolve("run.itf.json"));
        assertTrue(window.questions().confirmationProperty().get().isPresent());
        assertFalse(hasRun());
    }

    private static boolean hasRun() {
        return Files.exists(folder.resolve("marker"));
    }

    private static String path(String name) {
        return folder.resolve(name).toString();
    }
}
