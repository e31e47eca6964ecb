package dev.ironwright.operations.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.options.SearchOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/// Tests how a check shares its time with a random search, on a clock that runs fast.
@Tag("integration")
class BackgroundRandomSearchTest {

    /// A log that is too wide to search to the depth of its violation.
    public static final class Journal implements Protocol<Journal.Bounds> {
        record Bounds(@Default("40") int length, @Default("0,1,2") List<Integer> values) {}

        record Log(List<Integer> entries) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().shared(new Log(List.of())).mayStop();
        }

        record Write(int value, Bounds bounds) implements SharedAction<Log> {
            @Override
            public Outcome<Log> step(Log log) {
                if (log.entries.size() == 35) {
                    HANG.acquireUninterruptibly();
                }
                return log.entries.size() < bounds.length
                        ? to(new Log(Values.append(log.entries, value)))
                        : skip("is full");
            }
        }

        record StaysShort(Log log) implements Invariant {
            @Override
            public boolean holds() {
                return log.entries.size() < 30;
            }
        }
    }

    private static final Semaphore HANG = new Semaphore(0);

    private static final class FastTicker extends Ticker {
        @Override
        public long read() {
            return 1000 * System.nanoTime();
        }
    }

    private final Control control = new Control();

    @Test
    void deepViolationEndsTheCheckAndIsNotCalledShortest() {
        var result = run(new ModelCheck(journal(40), Plan.DEFAULT), _ -> true);
        assertEquals(List.of("StaysShort"), result.violatedClaimNames());
        assertEquals(31, result.report().verdict().counterexample().orElseThrow().length());
        assertFalse(result.report().findsShortest());
        assertFalse(result.report().exploredAll());
        assertFalse(control.stopped());
    }

    @Test
    void checkFromATraceKeepsThatTrace() {
        var instance = journal(40);
        var steps = new SuccessorGenerator(instance);
        var initial = steps.initialStates().getFirst();
        var prefix = new Trace(initial, List.of(steps.successors(initial).getLast()));
        var result =
                run(
                        new ModelCheck(
                                instance, Plan.DEFAULT, Optional.of(prefix), Optional.empty()),
                        _ -> true);
        var trace = result.report().verdict().counterexample().orElseThrow();
        assertEquals(prefix.transitions(), trace.transitions().subList(0, 1));
        assertEquals(31, trace.length());
    }

    @Test
    void unwantedFindingIsNotReported() {
        var result =
                run(
                        new ModelCheck(journal(40), Plan.DEFAULT),
                        _ -> {
                            control.stop();
                            return false;
                        });
        assertEquals("holds-within", result.report().verdict().label());
    }

    @Test
    void deepStepThatHangsIsAnError() {
        var plan = Plan.DEFAULT.withStepTime(Duration.ofSeconds(2));
        try {
            var verdict =
                    run(new ModelCheck(journal(40).claiming(List.of()), plan), _ -> true)
                            .report()
                            .verdict();
            assertEquals(Mistake.Kind.STEP_HANGS, ((Verdict.Failed) verdict).mistake().kind());
        } finally {
            HANG.release(Integer.MAX_VALUE);
        }
    }

    @Test
    void crashOfTheRandomSearchIsReported() {
        var crash = new ArithmeticException("a bug");
        var reported = new ArrayList<Throwable>();
        var task =
                BackgroundRandomSearch.startTask(() -> {
                    Thread.currentThread()
                            .setUncaughtExceptionHandler((_, e) -> reported.add(e.getCause()));
                    throw crash;
                });
        assertThrows(ExecutionException.class, task::get);
        assertEquals(List.of(crash), reported);
    }

    @Test
    void completeSearchKeepsItsCounts() {
        var report = run(new ModelCheck(journal(9), Plan.DEFAULT), _ -> true).report();
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(29_524, report.census().distinct());
        assertEquals(29_524, report.census().generated());
    }

    @Test
    void optionsThatAskForReproducibleResultsDisableTheRandomSearch() {
        assertTrue(
                new RandomSearchShare(SearchOptions.of(Map.of("--max-time", "1m")).toPlan(), false)
                        .isAllowed());
        Map.of(
                        "--random-search",
                        "off",
                        "--max-depth",
                        "9",
                        "--max-states",
                        "9",
                        "--keep-going",
                        "",
                        "--no-optimizations",
                        "")
                .forEach((name, value) -> {
                    var plan = SearchOptions.of(Map.of(name, value)).toPlan();
                    assertFalse(new RandomSearchShare(plan, false).isAllowed(), name);
                });
    }

    @ParameterizedTest
    @CsvSource({"2, 900, 0", "10, 0, 0", "80, 0, 10", "4, 500, 4"})
    void shareGrowsWithTheExpectedTime(int elapsed, long queued, int seconds) {
        var share = new RandomSearchShare(Plan.DEFAULT.withWorkers(2), false);
        var census = new Census(1000, 1000, 5, queued, 0, Duration.ZERO);
        assertEquals(
                Duration.ofSeconds(seconds), share.allowance(Duration.ofSeconds(elapsed), census));
    }

    private static Instance journal(int length) {
        return Model.of(Journal.class).within(new Journal.Bounds(length, List.of(0, 1, 2)));
    }

    private LivenessReport run(ModelCheck check, Predicate<Verdict> isWanted) {
        return check.runWithRandomSearch(control, _ -> {}, isWanted, new FastTicker());
    }
}
