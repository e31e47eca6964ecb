package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.grader.CourseLab;
import dev.ironwright.grader.Handout;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests files whose extensions are in capitals, or whose spaces are not ASCII.
class HandWrittenInputTest {

    private static final Path TICKET_SOURCE =
            Path.of("../invariants/junit/src/test/java/dev/ironwright/junit/Ticket.java");

    private static final String SCENARIO =
            """
            Handover

            model: lock
            set: hosts = 3

            host0: Grant
            check: not enabled host0: Grant
            ask: host1.epoch == 0
            lift bounds
            host1: Accept <- host0 Transfer
            """;

    @TempDir Path folder;

    private Path writeFile(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GRANT.SCENARIO", "grant.Scenario"})
    void scenarioFileExtensionIsCaseInsensitive(String name) throws IOException {
        var file = writeFile(name, "Grant\n\nmodel: lock\n\nhost0: Grant\n");
        var run = Run.of("scenario", file.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("Replayed"), run.out());
        assertTrue(Run.of(name).unwrappedErr().contains("scenario " + name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0", "\u202F", "\u2007", "\u3000", "\u200B ", " \uFEFF"})
    void scenarioWithUnicodeSpacesEqualsItsAsciiVersion(String space) {
        var text = SCENARIO.replace("\n", " \n").replace(" ", space);
        assertEquals(Scenario.parse("a", SCENARIO), Scenario.parse("a", text));
    }

    @Test
    void scenarioKeepsNoBreakSpacesInValuesAndNotes() {
        var text = "A\u00A0B\n\nmodel: lock\nset: name=a\u00A0b\n\nnote: Why\u00A0?\n";
        var scenario = Scenario.parse("a", text + "check:\u00A0host0.name == \"c\u00A0d\"\n");
        assertEquals(Map.of("name", "a\u00A0b"), scenario.boundSettings());
        assertEquals("A\u00A0B", scenario.title());
        assertEquals(
                List.of("note: Why\u00A0?", "check: host0.name == \"c\\u00a0d\""),
                scenario.lines().stream().map(Object::toString).toList());
        assertEquals(scenario, Scenario.parse("a", scenario.toText()));
    }

    @Tag("integration")
    @Test
    void variantFileWithUppercaseExtensionAndNonBreakingSpacesIsApplied() throws IOException {
        var model = writeFile("Ticket.JAVA", Files.readString(TICKET_SOURCE));
        var variantText = Files.readString(TICKET_SOURCE.resolveSibling("Ticket.keeps-it.variant"));
        var _ =
                writeFile(
                        "Ticket.keeps-it.VARIANT",
                        variantText.replace("\n", " \n").replace(' ', '\u00A0'));
        assertEquals(
                Optional.of("violated OneTicket 3"),
                Loader.load(model + ":keeps-it").variant().orElseThrow().expect());
        assertEquals(12, Run.of("check", model + ":keeps-it").exit());
        assertEquals(0, Run.of("check", model.toString()).exit());
    }

    @Test
    void packingALabRemovesAnswersDespiteUppercaseExtensionAndNonBreakingSpaces()
            throws IOException {
        var definition =
                """
                {_"title":_"Week_2", "files": ["A.SCENARIO"],
                __"levels": [{"name": "Quiz", "points":_5, "questions": "A.SCENARIO"}]}_
                """;
        var _ = writeFile("lab/lab.json", definition.replace('_', '\u00A0'));
        var _ = writeFile("lab/lab.md", "Task");
        var _ = writeFile("lab/handout/A.SCENARIO", SCENARIO);
        var lab = CourseLab.read(folder.resolve("lab"));
        assertEquals("Week\u00A02", lab.title());
        var packedText =
                new String(Handout.of(lab).contentsByPath().get("handout/A.SCENARIO"), UTF_8);
        assertTrue(packedText.contains("ask: host1.epoch"), packedText);
        assertFalse(packedText.contains("=="), packedText);
        var archive = folder.resolve("LAB.ZIP");
        var run = Run.of("course", "pack", lab.folder().toString(), "--to", archive.toString());
        assertTrue(Files.exists(archive), run.err());
    }
}
