package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests `prove --liveness` on claims that need other bounds than the safety claims.
@Tag("integration")
class SeparateLivenessProofTest {
    private static final String BELL =
            """
            import dev.ironwright.protocols.*;

            public final class Bell implements Protocol<Bell.Bounds> {
                record Bounds(@Default("false") boolean muted) {}
                record Host(boolean hasRung) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(false)))
                            .mayStop().weaklyFair(Ring.class);
                }
                record Ring(Bounds bounds) implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return bounds.muted ? skip("is muted") : to(new Host(true));
                    }
                }
                @Proof(set = "muted=true") record Silent(At<Host> host, Bounds bounds) implements Invariant {
                    public boolean holds() { return !host.state().hasRung || !bounds.muted; }
                }
                @Proof(set = "muted=false") @Helpful(Ring.class) record Rings(At<Host> host) implements Eventually {
                    public boolean holds() { return host.state().hasRung; }
                }
            }
            """;

    @TempDir private Path folder;

    private String write(String source) throws IOException {
        return Files.writeString(folder.resolve("Bell.java"), source).toString();
    }

    @Test
    void bothProofsAreReported() throws IOException {
        var text = Run.of("prove", write(BELL), "--liveness", "--expect", "proved");
        var run = Run.of("prove", write(BELL), "--liveness", "--format", "json");

        assertEquals(0, text.exit(), text::toString);
        assertEquals(
                2,
                text.out().lines().filter(it -> it.startsWith("Proved:")).count(),
                text::toString);
        assertEquals(0, run.exit(), run::toString);
        var json = JsonParser.parseString(run.out()).getAsJsonObject();
        assertTrue(json.get("proved").toString().contains("Rings"), run::toString);
        assertEquals("[\"Silent\"]", json.getAsJsonObject("safetyProof").get("proved").toString());
    }

    @Test
    void queriesOfBothProofsAreKept() throws IOException {
        var alone = folder.resolve("alone");
        var both = folder.resolve("both");

        assertEquals(0, Run.of("prove", write(BELL), "--emit", alone.toString()).exit());
        assertEquals(
                0, Run.of("prove", write(BELL), "--liveness", "--emit", both.toString()).exit());

        assertEquals(
                Files.readString(alone.resolve("index.json")),
                Files.readString(both.resolve("index.json")));
        assertTrue(Files.readString(both.resolve("liveness/index.json")).contains("proved"));
        try (var files = Files.list(both.resolve("liveness"))) {
            assertTrue(files.anyMatch(it -> it.getFileName().toString().contains("Rings")));
        }
    }

    @Test
    void falseLivenessClaimFailsTheCommand() throws IOException {
        var run = Run.of("prove", write(BELL.replace(".weaklyFair(Ring.class)", "")), "--liveness");

        assertEquals(16, run.exit(), run::toString);
        assertTrue(run.out().contains("Not live: Rings"), run::toString);
    }
}
