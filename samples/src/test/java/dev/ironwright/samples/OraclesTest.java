package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.Steps;
import dev.ironwright.invariants.Checker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Compares the samples' state counts with those of other model checkers.
class OraclesTest {
    /// The largest state space that the reference explorer searches quickly enough.
    private static final long MAX_REFERENCE_STATES = 2_000;

    /// Larger state spaces are searched in the long tests.
    private static final long MAX_DEFAULT_STATES = 30_000;

    static Stream<Oracle> rows() {
        return all().filter(row -> row.distinct().orElse(0) <= MAX_DEFAULT_STATES);
    }

    static Stream<Oracle> largeRows() {
        return all().filter(row -> row.distinct().orElse(0) > MAX_DEFAULT_STATES);
    }

    private static Stream<Oracle> all() {
        return Oracle.all().stream().filter(row -> !row.symmetric());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void stateCountsMatchOtherModelCheckers(Oracle row) {
        var report = checkAgainstOracle(row);
        if (report.census().distinct() <= MAX_REFERENCE_STATES) {
            assertReferenceAgrees(report);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("largeRows")
    void largeStateCountsMatchOtherModelCheckers(Oracle row) {
        assertTrue(
                checkAgainstOracle(row).coverage().actions().stream()
                        .allMatch(it -> it.enabled() > 0));
    }

    private static Report checkAgainstOracle(Oracle row) {
        var report =
                Checker.check(row.instance(), row.plan(), new Control(), Progress.Listener.SILENT);
        var findings = ReferenceExplorer.Findings.of(report);
        assertAll(
                () -> assertEquals(row.verdict(), findings.verdict()),
                () -> row.distinct().ifPresent(it -> assertEquals(it, findings.distinct())),
                () -> row.generated().ifPresent(it -> assertEquals(it, findings.generated())),
                () -> row.depth().ifPresent(it -> assertEquals(it, findings.depth())),
                () ->
                        row.shortestTrace()
                                .ifPresent(it -> assertEquals(it, findings.length().orElse(0))));
        return report;
    }

    /// Asserts that the reference model checker finds the same state counts, violated property
    /// and reached goals as the report. Also asserts that every step of the report's traces is
    /// a valid transition of the model.
    private static void assertReferenceAgrees(Report report) {
        var steps = new Steps(report.instance());
        assertEquals(
                ReferenceExplorer.explore(report.instance(), report.plan()),
                ReferenceExplorer.Findings.of(report));
        assertTrue(
                Stream.concat(
                                report.verdict().counterexample().stream(),
                                report.goals().values().stream())
                        .allMatch(steps::allow));
    }
}
