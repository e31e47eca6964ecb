package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests actions and claims declared outside the protocol class or without an `implements`
/// clause.
class UnnestedRecordsTest {

    private static final String HEAD =
            "package toys;\nimport dev.ironwright.protocols.*;\nimport java.util.*;\n";

    private static final String SMALL =
            "record Small(At<Toy.Host> host) implements Invariant {"
                    + " public boolean holds() { return host.state().n() < 9; } }\n";

    private static final String WAIT =
            "record Wait() implements HostAction<Toy.Host> { public Outcome<Toy.Host> step(Toy.Host"
                    + " self, Local at) { return stay(); } }\n";

    @TempDir private Path folder;

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String writeToy(String after) throws IOException {
        return write("Toy.java", ModelText.with("", "").text() + after);
    }

    private static List<String> claims(Loaded loaded) {
        return loaded.model().claims().stream().map(ClaimType::name).toList();
    }

    private static List<String> actions(Loaded loaded) {
        return loaded.model().actions().stream().map(ActionType::name).toList();
    }

    @Test
    void topLevelActionsAndClaimsInProtocolFileAreIncluded() throws IOException {
        var loaded = Loader.load(writeToy(SMALL + WAIT));
        assertTrue(claims(loaded).contains("Small"));
        assertTrue(actions(loaded).contains("Wait"));
        assertEquals(List.of(), loaded.warnings());
    }

    @Test
    void actionsAndClaimsInSiblingFileAreIncluded() throws IOException {
        var file = writeToy("");
        var claims = write("More.java", HEAD + "interface More { " + SMALL + "}\n" + WAIT);
        for (var modelName : List.of(file, folder.toString())) {
            var loaded = Loader.load(modelName);
            assertTrue(claims(loaded).contains("Small"), modelName);
            assertTrue(actions(loaded).contains("Wait"), modelName);
            assertEquals(file, loaded.sources().files().getFirst().name());
            assertEquals(claims, loaded.sources().files().getLast().name());
        }
    }

    @Test
    void actionInAnInterfaceThatTheProtocolDoesNotImplementCausesAWarning() throws IOException {
        var loaded = Loader.load(writeToy("interface Slow {\n" + WAIT + "}\n"));
        var warning = loaded.warnings().getFirst();
        assertTrue(warning.message().contains("action Wait is left out"), warning.message());
        assertTrue(warning.message().contains("implements …, Slow"), warning.message());
        assertTrue(warning.sourceLine().startsWith("record Wait"), warning.render());
    }

    @Test
    void siblingClaimThatDoesNotCompileFailsLoading() throws IOException {
        var file = writeToy("");
        var siblingFile = write("More.java", HEAD + SMALL.replace("n()", "m()"));
        var error =
                assertThrows(LoadException.class, () -> Loader.load(file)).diagnostics().getFirst();
        assertEquals(siblingFile, error.file());
        assertTrue(error.message().contains("cannot find symbol"), error.message());
    }

    @Test
    void claimsOfSiblingProtocolAreNotIncluded() throws IOException {
        var file = writeToy("");
        var _ =
                write(
                        "Doll.java",
                        "/// Like a Toy.\n"
                                + ModelText.with("", "").text().replace("Toy", "Doll")
                                + SMALL.replace("Toy", "Doll"));
        var loaded = Loader.load(file);
        assertEquals(1, loaded.sources().files().size());
        assertEquals(List.of(), loaded.warnings());
        assertThrows(LoadException.class, () -> Loader.load(folder.toString()));
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    record Lost(Host h) { boolean holds() { return h.n() < 9; } }                   | an Invariant
                    record Lost() { List<Part> parts() { return List.of(); } }                      | a Conjunction
                    record Lost() { boolean from() { return true; } boolean to() { return true; } } | a LeadsTo
                    record Lost() { Outcome<Host> step(Host self, Local at) { return null; } }      | a HostAction
                    record Lost() { Lost after(Ghost.HostStep step) { return this; } }              | a Ghost
                    """)
    void recordMissingItsImplementsClauseIsRejected(String record, String kind) {
        var model = ModelText.with("import java.util.*;", record);
        var thrown = assertThrows(MistakeException.class, () -> Loader.compile(List.of(model)));
        var mistake = thrown.mistake();
        assertTrue(mistake.what().contains("has the methods of " + kind + " "), mistake.what());
        assertTrue(
                model.lineText(mistake.site().line()).contains("record Lost"), mistake::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record Lease(boolean holds) {}",
                "record Car() { List<String> parts() { return List.of(); } }",
                "record Lease(int n) { boolean holds() { return n > 0; } }"
                        + " record Note(Lease lease) implements Message {}",
                "record Rule(int n) { boolean holds() { return n > 0; } }"
                        + " static boolean all() { return new Rule(1).holds(); }"
            })
    void helperRecordWithClaimLikeMethodsIsAccepted(String records) {
        var model = ModelText.with("import java.util.*;", records);
        assertEquals(List.of(), Loader.compile(List.of(model)).warnings());
    }
}
