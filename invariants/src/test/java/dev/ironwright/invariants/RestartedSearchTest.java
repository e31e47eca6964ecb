package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Optional;

/// Tests that the unreduced search is reported if the restart with a reduction is stopped
/// early.
class RestartedSearchTest {

    record Bounds(
            @Default("4") int hosts, @Default("5") int most, @Default("true") boolean alike) {}

    record Counter(int n) {}

    /// Hosts that have nothing to do with each other.
    static class Counting implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(Counter.class, bounds.hosts, _ -> Outcome.to(new Counter(0)))
                            .over(Network.UNORDERED);
            return bounds.alike ? setup.symmetric(Counter.class) : setup;
        }

        record Count(Bounds bounds) implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return self.n == bounds.most ? skip("is done") : to(new Counter(self.n + 1));
            }
        }

        record Stops() implements Final {
            @Override
            public boolean holds() {
                return true;
            }
        }
    }

    /// Stops the search when it begins for this time, of 1296 states, of which 200 are many.
    private static Report stoppedAt(int beginning, boolean alike) {
        var control = new Control();
        var begun = new int[1];
        Progress.Listener listener =
                progress -> {
                    if (progress instanceof Progress.Began(var phase)
                            && phase == Progress.Phase.INITIAL_STATES
                            && ++begun[0] == beginning) {
                        control.stop();
                    }
                };
        var instance =
                Model.of(Counting.class)
                        .within(Map.of("alike", String.valueOf(alike)), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT.withMany(200), control, listener);
        assertEquals(beginning, begun[0]);
        return report;
    }

    private static int wholeLevels(Report report) {
        var within = assertInstanceOf(Verdict.HoldsWithin.class, report.verdict());
        assertEquals(Verdict.Limit.CANCELLED, within.limit());
        return within.depth();
    }

    @Test
    void withSymmetry() {
        var report = stoppedAt(2, true);
        assertTrue(wholeLevels(report) > 3, () -> report.verdict().toString());
        assertTrue(report.census().distinct() >= 200);
        assertFalse(report.symmetry().reduced());
    }

    @Test
    void withFewerOrdersOfSteps() {
        // The second beginning is the trial that shows whether it is worth it.
        var report = stoppedAt(3, false);
        assertTrue(wholeLevels(report) > 3, () -> report.verdict().toString());
    }
}
