package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests `trace --save-as` on the traces of scenarios.
@Tag("extended")
class SaveAsTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Count implements Protocol<Count.Bounds> {
                record Bounds(@Default("1") int hosts) {}
                record Host(int count) {}
                record Word(String text) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(0)));
                }
                record Tick() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return to(new Host(self.count + 1)).send(at.self(), new Word("\\u0378"));
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private Run export(String steps, String name) throws IOException {
        return export("", steps, name);
    }

    private Run export(String settings, String steps, String name) throws IOException {
        Files.writeString(folder.resolve("Count.java"), MODEL);
        var scenario = folder.resolve("count.scenario");
        Files.writeString(
                scenario, "Counting\nOne by one.\n\nmodel: Count.java\n" + settings + "\n" + steps);
        var trace = folder.resolve("count.itf.json").toString();
        var replay = Run.of("scenario", scenario.toString(), "--trace", trace);
        assertEquals(0, replay.exit(), replay.err());
        return Run.of("trace", trace, "--save-as", folder.resolve(name).toString());
    }

    @Test
    void exportedPageIncludesTheScenarioNotes() throws IOException {
        assertEquals(0, export("host0: Tick\nnote: 1 < 2\nhost0: Tick\n", "t.html").exit());
        var page = Files.readString(folder.resolve("t.html"));
        assertTrue(page.contains("<p data-state=\"0\">One by one.</p>"));
        assertTrue(page.contains("<p data-state=\"1\">1 &lt; 2</p>"));
    }

    private static final String STEPS_WITH_FAULTS =
            """
            host0: Tick
            #@ group host0
            host1: Tick
            #@ stopped host0
            #@ cut host0 -> host1
            host1: Tick
            #@ none
            """;

    @ParameterizedTest
    @ValueSource(strings = {"svg", "html", "mmd", "puml"})
    void diagramShowsInjectedFaultsWhetherExportedFromScenarioOrTraceFile(String extension)
            throws IOException {
        assertEquals(
                0, export("set: hosts=2\n", STEPS_WITH_FAULTS, "indirect." + extension).exit());
        var run =
                Run.of(
                        "scenario",
                        folder.resolve("count.scenario").toString(),
                        "--save-as",
                        folder.resolve("direct." + extension).toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(
                run.out().contains("! Partition: host0 and host1 cannot reach each other"),
                run.out());
        for (var fileName : List.of("direct.", "indirect.")) {
            var diagram = Files.readString(folder.resolve(fileName + extension));
            for (var text :
                    List.of(
                            "The partition heals",
                            "host0 is stopped",
                            "The link host0 → host1 is cut",
                            "host0 resumes")) {
                assertTrue(diagram.contains(text), fileName + extension + " lacks " + text);
            }
        }
    }

    @Test
    void hideOptionOmitsAnActionFromTheDiagramButKeepsInjectedFaults() throws IOException {
        export("set: hosts=2\n", STEPS_WITH_FAULTS, "all.mmd");
        var scenario = folder.resolve("count.scenario").toString();
        var file = folder.resolve("hidden.mmd");
        var misspelledRun =
                Run.of("scenario", scenario, "--save-as", file.toString(), "--hide", "Tik");
        assertTrue(misspelledRun.unwrappedErr().contains("one of Tick"), misspelledRun.err());
        assertEquals(
                0,
                Run.of("scenario", scenario, "--save-as", file.toString(), "--hide", "Tick")
                        .exit());
        assertFalse(Files.readString(file).contains("Tick"));
        assertTrue(Files.readString(file).contains("host0 is stopped"));
    }

    @Test
    void exportWarnsOfCharactersMissingFromTheFont() throws IOException {
        var run = export("host0: Tick\n", "t.pdf");
        assertEquals(0, run.exit());
        assertTrue(run.unwrappedErr().contains("U+0378"), run.err());
    }

    @Test
    void multiPageExportDoesNotOverwriteAnExistingFile() throws IOException {
        var steps = "host0: Tick\n".repeat(480);
        var second = Files.writeString(folder.resolve("t-2.png"), "mine");
        assertTrue(export(steps, "t.png").unwrappedErr().contains("would overwrite " + second));
        assertEquals("mine", Files.readString(second));
        assertFalse(Files.exists(folder.resolve("t.png")));
        Files.delete(second);
        assertTrue(export(steps, "t.png").out().contains("Saved to 2 files"));
        assertTrue(Files.size(second) > 0);
    }
}
