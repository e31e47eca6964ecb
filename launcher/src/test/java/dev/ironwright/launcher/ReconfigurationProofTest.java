package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Proves a reconfiguration protocol, whose handwritten lemmas count the quorums of stored sets.
@Tag("long")
class ReconfigurationProofTest {
    private static final Path MODEL = Path.of("benchmarks/models/LoglessReconfig.java");

    private static String verdictOf(Path model) {
        var run = Run.of("prove", model.toString(), "--no-lemma-search", "--format", "json");
        return run.json().get("verdict").getAsString();
    }

    @Test
    void eachTermHasOnePrimary() {
        assertEquals("proved", verdictOf(MODEL));
    }

    @Test
    void uncommittedConfigurationMustNotChange(@TempDir Path folder) throws IOException {
        var source = Files.readString(MODEL);
        var guard = "!old.isQuorum(current)";
        assertTrue(source.contains(guard));
        var bug = source.replace(guard, "current.isEmpty()");

        var verdict = verdictOf(Files.writeString(folder.resolve(MODEL.getFileName()), bug));

        assertNotEquals("proved", verdict);
        assertNotEquals("unsupported", verdict);
    }
}
