package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// `generate` exits with the worst status of the check and the proof that it ran.
@Tag("extended")
class GenerateStatusTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Till implements Protocol<Till.Bounds> {
                record Bounds(@Default("50") @Range(min = 1) int stock) {}
                record Seller(int sold) {}

                public Setup setup(Bounds bounds) {
                    return new Setup()SETUP.hosts(Seller.class, 1, _ -> Outcome.to(new Seller(0)));
                }

                record Sell(Bounds bounds) implements HostAction<Seller> {
                    public Outcome<Seller> step(Seller self, Local at) {
                        return self.sold < bounds.stock ? to(new Seller(self.sold + 1)) : skip("is sold out");
                    }
                }

                record Sane(At<Seller> seller) implements Invariant {
                    public boolean holds() { int sold = seller.state().sold; return CONDITION; }
                }
            }
            """;

    @TempDir private Path folder;

    @Test
    void deadlockFailsTheExport() throws IOException {
        var model = write("", "sold >= 0");

        assertStatus(19, model, "--require", "proved");
        assertFalse(Files.exists(readme()));
        assertStatus(11, model);
        assertTrue(Files.readString(readme()).contains("The model deadlocks"));
        assertStatus(0, model, "--deadlock", "off");
    }

    @Test
    void unfinishedCheckIsInconclusiveUnlessTheClaimsAreProved() throws IOException {
        var model = write(".mayStop()", "sold >= 0");

        assertStatus(78, model, "--max-depth", "5");
        assertTrue(Files.exists(readme()));
        assertStatus(0, model, "--max-depth", "5", "--prove");
    }

    @Test
    void failedProofHasTheStatusOfProve() throws IOException {
        var model = write(".mayStop()", "sold != 1_000_000");
        int status = Run.of("prove", model, "--no-lemma-search").exit();

        assertTrue(status != 0);
        assertStatus(status, model, "--prove", "--no-lemma-search");
        assertTrue(Files.exists(readme()));
    }

    @Test
    void proofOfATautologyMeetsNoRequirement() throws IOException {
        assertStatus(19, write(".mayStop()", "sold >= 0 || sold < 0"), "--require", "proved");
    }

    private void assertStatus(int expected, String model, String... options) {
        var command =
                List.of(
                        "generate",
                        model,
                        "--no-simulation",
                        "--out",
                        readme().getParent().toString());
        var run = Run.of(Values.concat(command, List.of(options)).toArray(String[]::new));
        assertEquals(expected, run.exit(), run.out() + run.err());
    }

    private Path readme() {
        return folder.resolve("export/README.md");
    }

    private String write(String setup, String condition) throws IOException {
        return Files.writeString(
                        folder.resolve("Till.java"),
                        MODEL.replace("SETUP", setup).replace("CONDITION", condition))
                .toString();
    }
}
