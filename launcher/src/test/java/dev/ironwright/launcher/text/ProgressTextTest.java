package dev.ironwright.launcher.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;
import dev.ironwright.launcher.console.ProgressLine;
import dev.ironwright.operations.check.SymmetryHint;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/// Tests that the progress line forecasts the size of a large search.
class ProgressTextTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final AtomicLong clock = new AtomicLong();

    /// Returns the progress lines printed for a simulated breadth-first search that advances
    /// one depth per second. `totals` holds the cumulative number of states at each depth.
    private List<String> progressLines(long... totals) {
        return progressLines(SymmetryHint.none(), totals);
    }

    private List<String> progressLines(SymmetryHint hint, long... totals) {
        return progressLines(Progress.Phase.SEARCH, hint, totals);
    }

    private List<String> progressLines(Progress.Phase phase, SymmetryHint hint, long... totals) {
        bytes.reset();
        var stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var environment =
                new ProcessEnvironment(
                        Map.of(), Set.of(), ProcessEnvironment.DisplayAvailability.MISSING);
        var line = new ProgressLine(new Console(stream, stream, environment), clock::get);
        var text = new ProgressText(line, hint);
        for (int level = 1; level <= totals.length; level++) {
            var elapsed = Duration.ofSeconds(level);
            clock.set(elapsed.toNanos());
            long states = totals[level - 1];
            var census = new Census(states, 2 * states, level, states, 1, elapsed);
            text.on(new Progress.Snapshot(phase, census, 1 << 20));
        }
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void confirmationOfASampledSymmetryIsNamed() {
        var totals = LongStream.rangeClosed(1, 20).toArray();
        var lines =
                progressLines(Progress.Phase.SYMMETRY_CONFIRMATION, SymmetryHint.none(), totals);
        assertTrue(lines.getLast().contains("confirming without symmetry"), lines::toString);
    }

    @Test
    void fastGrowingSearchShowsASizeForecast() {
        var lines =
                progressLines(
                        1,
                        11,
                        110,
                        1_000,
                        8_000,
                        60_000,
                        400_000,
                        2_400_000,
                        13_000_000,
                        64_000_000);
        assertEquals(2, lines.size());
        assertTrue(!lines.getFirst().contains("in all"), lines::toString);
        assertTrue(
                lines.getLast().matches(".*64,000,000 distinct .* about .* states in all .*"),
                lines::toString);
    }

    record Bounds(@Default("3") int hosts) {}

    record Peer(int count) {}

    static final class Peers implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Peer.class, bounds.hosts, _ -> Outcome.to(new Peer(0)))
                    .symmetric(Peer.class);
        }

        record Toggle() implements HostAction<Peer> {
            @Override
            public Outcome<Peer> step(Peer self, Local at) {
                return to(new Peer(1 - self.count));
            }
        }
    }

    private List<String> hintLines(int hostCount, Plan.Symmetry symmetry, long... totals) {
        var instance = Model.of(Peers.class).within(new Bounds(hostCount));
        var hint = SymmetryHint.of(instance, Plan.DEFAULT.withSymmetry(symmetry));
        return progressLines(hint, totals).stream().filter(it -> it.contains("symmetry")).toList();
    }

    @Test
    void longSearchSuggestsTheDeclaredSymmetryOnce() {
        assertEquals(
                List.of(
                        "This model declares a symmetry: --symmetry on would explore up to 24 times"
                                + " fewer states."),
                hintLines(4, Plan.Symmetry.AUTO, 1, 2, 3, 4, 5, 6, 7));
    }

    @Test
    void symmetryIsNotSuggestedIfItIsChosenOrUnlikelyToHelp() {
        assertEquals(List.of(), hintLines(4, Plan.Symmetry.ON, 1, 2, 3, 4, 5, 6));
        assertEquals(List.of(), hintLines(4, Plan.Symmetry.OFF, 1, 2, 3, 4, 5, 6));
        assertEquals(List.of(), hintLines(2, Plan.Symmetry.AUTO, 1, 2, 3, 4, 5, 6), "small group");
        assertEquals(List.of(), hintLines(4, Plan.Symmetry.AUTO, 1, 2, 3, 4), "short search");
        assertEquals(List.of(), hintLines(4, Plan.Symmetry.AUTO, 1, 9, 1, 2, 3, 4), "restarted");
    }

    @Test
    void nearlyFinishedSearchShowsNoSizeForecast() {
        var lines = progressLines(1, 11, 60, 200, 500, 900, 1_200, 1_400, 1_500, 1_540);
        assertTrue(lines.stream().noneMatch(line -> line.contains("in all")), lines::toString);
    }
}
