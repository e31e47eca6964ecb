package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@Tag("integration")
class ParameterSpellingTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.List;

            public final class Lamp implements Protocol<Lamp.Bounds> {
                public enum Mode { FAST, SLOW }

                public record Bounds(
                        @Default("a") String label,
                        @Default("1,2") List<Integer> weights,
                        @Default("FAST") Mode mode) {}

                record Bulb(boolean lit) {}

                record Flash() implements Message {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Bulb.class, 2, at -> Outcome.to(new Bulb(false)))
                            .over(Network.UNORDERED);
                }

                record Light() implements HostAction<Bulb> {
                    @Override
                    public Outcome<Bulb> step(Bulb self, Local at) {
                        return to(new Bulb(true)).send(at.next(), new Flash());
                    }
                }
            }
            """;

    @Test
    void spellingIsNormalizedByTheParametersType(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Lamp.java"), MODEL);
        var code = GeneratedSamples.code(file.toString());
        assertEquals("2,1", code.canonicalParameter("weights", "02, +1,"));
        assertEquals("SLOW", code.canonicalParameter("mode", "Slow"));
        assertEquals("02, Slow", code.canonicalParameter("label", "02, Slow"));
        assertEquals("removed", code.canonicalParameter("mode", "removed"));
    }
}
