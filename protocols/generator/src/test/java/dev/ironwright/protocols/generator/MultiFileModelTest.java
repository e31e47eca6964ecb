package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.compile.InMemory;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests code generation for multi-file models and for models with one-line methods.
class MultiFileModelTest {

    private static GeneratedProject relay;

    @BeforeAll
    static void generate() {
        relay = Generator.generate(Models.relay());
    }

    @Test
    void codeGeneratedFromSeveralFilesConformsToModel() {
        var loaded = Models.relay();
        var instance = Models.instance(loaded);
        var cells = ReachableCells.cells(instance, 6_000);
        var conformance = Conformance.check(loaded, relay, cells, instance);
        assertTrue(conformance.passed(), conformance::toString);
        assertEquals(3, ((Conformance.Same) conformance).counts().starts());
    }

    @Test
    void codeGeneratedFromSeveralFilesCompilesWithoutWarnings() {
        assertEquals(List.of(), InMemory.compile(relay.sources()).warnings());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Station      | import relay.Counter.Parity;
                    Station      | import relay.RelayMessage.Baton;
                    Station      | counter = ran;
                    Counter      | Counter counting(int more) {
                    RelayMessage | record Baton(Parity parity) implements RelayMessage {}
                    Relay        | static final int FIRST_LAP = 1;
                    Relay        | static boolean mayRun(Counter counter, Bounds bounds) {
                    """)
    void referencedDeclarationsAreCopiedIntoGeneratedCode(String type, String text) {
        var file = relay.file("src/main/java/relay/" + type + ".java").orElseThrow().text();
        assertTrue(file.contains(text), file);
    }

    @Test
    void invariantsAreOmittedFromGeneratedCode() {
        assertTrue(relay.files().stream().noneMatch(file -> file.text().contains("OneBaton")));
    }

    @Tag("integration")
    @Test
    void longOneLineMethodsAreWrappedToHundredColumns() {
        var project = Generator.generate(Models.load("OneLiners"));
        var host = project.file("src/main/java/oneliners/Host.java").orElseThrow().text();
        assertTrue(
                host.contains(
                        """
                            private boolean mayHandItOn(int most) {
                                if (timesThatItHasHeldIt > most) { return false; }
                                return holdsTheTicketOfTheRing && timesThatItHasHeldIt <= most;
                            }
                        """),
                host);
        for (var file : project.files()) {
            var fitsLineLimit = file.text().lines().allMatch(line -> line.length() <= 100);
            assertTrue(fitsLineLimit || !file.path().endsWith(".java"), file::text);
        }
    }
}
