package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;

/// The theorems of the built-in services cover their servers, without a tested contract.
@Tag("long")
class ProvedServicesTest {
    @ParameterizedTest
    @ValueSource(strings = {"iron-kv", "iron-rsl"})
    void serviceMeetsTheStrictestRequirement(String service, @TempDir Path folder) {
        var run =
                Run.of(
                        "generate",
                        service,
                        "--out",
                        folder.toString(),
                        "--require=proved",
                        "--max-states=300",
                        "--no-simulation");

        assertEquals(0, run.exit(), run::toString);
        assertTrue(run.out().contains("outside the model's @Theorem"), run::toString);
        if (service.equals("iron-rsl")) {
            var chain =
                    ".*proved to refine its specification \\(RefinesRslSpec\\)[^.]*proved equal.*";
            assertTrue(run.out().replaceAll("\\s+", " ").matches(chain), run::toString);
        }
    }
}
