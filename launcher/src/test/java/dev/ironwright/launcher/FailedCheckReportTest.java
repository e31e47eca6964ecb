package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tests how `prove` reports the part of an obligation that is to blame.
@Tag("integration")
class FailedCheckReportTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Even implements Specification<Even.Bounds> {
                record Bounds(@Default("2") int n) {}
                record State(int x) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
                record Count(Bounds bounds) implements SharedAction<State> {
                    public Outcome<State> step(State s) {
                        int x = 0;
                        for (int i = 0; i < bounds.n; i++) { assert x >= 0; x += 2; }
                        return to(new State(x));
                    }
                }
                record Safe(State s) implements Invariant {
                    public boolean holds() { return s.x >= 0 && s.x != 3; }
                }
            }
            """;

    @Test
    void weakInvariantIsExplainedInTextAndJson(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Even.java"), MODEL).toString();
        var check = "`s.x != 3` (Even.java:14) holds";

        var text = Run.of("prove", file).out().replaceAll("\\s+", " ");
        assertTrue(text.contains("Not proved that " + check), text);
        assertTrue(text.contains("Even true ones may be too weak"), text);

        var json = Run.of("prove", file, "--format", "json").json();
        var open = json.getAsJsonArray("openObligations").get(0).getAsJsonObject();
        assertEquals(check, open.get("failedCheck").getAsString());
        assertEquals("Even.java:9", open.getAsJsonArray("loops").get(0).getAsString());
    }
}
