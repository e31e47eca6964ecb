package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests how the commands report or reject a deadline.
@Tag("integration")
class TimeBoundCommandsTest {
    private static final String BELL =
            """
            import dev.ironwright.protocols.*;

            public final class Bell implements Protocol<Bell.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int period) {}
                record Host(boolean hasRung) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(false)))
                            .clocks(4).mayStop().weaklyFair(Ring.class);
                }
                record Ring() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(new Host(true)); }
                }
                record Rings(At<Host> host) implements Eventually {
                    public boolean holds() { return host.state().hasRung; }
                }
                @Assumed("The bell is prompt.")
                record Prompt(Bounds bounds) implements Timely {
                    public int period() { return bounds.period; }
                    public int delay() { return 1; }
                }
                @ProofOnly @Proof(uses = Prompt.class) @Helpful(Ring.class)
                record InTime(At<Host> host, Environment time, Bounds bounds) implements Deadline {
                    public HostId clock() { return host.id(); }
                    public boolean pending() { return !host.state().hasRung; }
                    public long due() { return bounds.period(); }
                }
            }
            """;

    @TempDir private Path folder;

    private String write(String source) throws IOException {
        return Files.writeString(folder.resolve("Bell.java"), source).toString();
    }

    private static void assertReports(Run run, int status, String... parts) {
        assertEquals(status, run.exit(), run::toString);
        var text = (run.out() + run.err()).replaceAll("\\s+", " ");
        for (var part : parts) {
            assertTrue(text.contains(part), text);
        }
    }

    @Test
    void proofPrintsTheBoundAndItsLimits() throws IOException {
        var run = Run.of("prove", write(BELL), "--property", "InTime");
        assertReports(
                run,
                0,
                "the clock of `host.id()` reads at most `bounds.period()`",
                "Assumed time limits: Prompt: The bell is prompt.",
                "`bounds.period` for an enabled fair action");
        assertFalse(run.out().contains("from some point on"), run::toString);
        var json = Run.of("prove", write(BELL), "--property", "InTime", "--format", "json");
        assertReports(json, 0, "\"bound\"", "reads at most `bounds.period()`");
    }

    @Test
    void falseDeadlineIsViolated() throws IOException {
        var file = write(BELL.replace("return bounds.period()", "return 1"));
        assertReports(
                Run.of("prove", file, "--liveness"),
                16,
                "InTime holds in every timely execution",
                "Prompt: the period is 2 ticks",
                "Without fairDelivery in the setup, the delay applies to no packet.",
                "due at tick 1, but is still pending when the clock of host0 reads 2");
        assertReports(
                Run.of(
                        "prove",
                        file,
                        "--liveness",
                        "--format",
                        "json",
                        "--expect",
                        "violated:InTime"),
                0,
                "\"trace\"");
    }

    @Test
    void claimsThatCannotShareAProofAreAUsageError() throws IOException {
        var source =
                BELL.replace(".clocks(4)", "")
                        .replace("record Ring()", "record Ring(@Now long now)")
                        .replace(
                                "int period) {}",
                                "int period) { java.util.List<Long> nows() { return"
                                        + " java.util.List.of(0L); } }");
        assertReports(
                Run.of("prove", write(source), "--property", "InTime", "--property", "Rings"),
                151,
                "InTime and Rings cannot share a proof");
    }

    @Test
    void searchesOmitOrRejectADeadline() throws IOException {
        var file = write(BELL);
        var withLemmas = Run.of("liveness", file, "--lemmas");
        assertTrue(withLemmas.out().contains("Rings"), withLemmas::toString);
        assertFalse(withLemmas.out().contains("InTime"), withLemmas::toString);
        for (var command : List.of("check", "liveness", "simulate")) {
            assertReports(
                    Run.of(command, file, "--property", "InTime"),
                    151,
                    "Use prove with --property InTime.");
        }
    }
}
