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

    /// Independent counters, with 1,296 states.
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

    /// Runs a search that restarts with a state-space reduction after 200 states, and cancels
    /// it as one of its runs begins. Returns the report.
    ///
    /// @param startNumber the run to cancel: 1 for the original run, 2 for the first restart
    private static Report cancelledAtStart(int startNumber, boolean alike) {
        var control = new Control();
        var starts = new int[1];
        Progress.Listener listener =
                progress -> {
                    if (progress instanceof Progress.Began(var phase)
                            && phase == Progress.Phase.INITIAL_STATES
                            && ++starts[0] == startNumber) {
                        control.stop();
                    }
                };
        var instance =
                Model.of(Counting.class)
                        .within(Map.of("alike", String.valueOf(alike)), Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT.withMany(200), control, listener);
        assertEquals(startNumber, starts[0]);
        return report;
    }

    private static int completedLevels(Report report) {
        var within = assertInstanceOf(Verdict.HoldsWithin.class, report.verdict());
        assertEquals(Verdict.Limit.CANCELLED, within.limit());
        return within.depth();
    }

    @Test
    void cancellingASearchRestartedWithSymmetryKeepsTheEarlierResults() {
        var report = cancelledAtStart(2, true);
        assertTrue(completedLevels(report) > 3, () -> report.verdict().toString());
        assertTrue(report.census().distinct() >= 200);
        assertFalse(report.symmetry().reduced());
    }

    @Test
    void cancellingASearchRestartedWithPartialOrderReductionKeepsTheEarlierResults() {
        // The second start is the trial run that measures the gain of the reduction.
        var report = cancelledAtStart(3, false);
        assertTrue(completedLevels(report) > 3, () -> report.verdict().toString());
    }
}
