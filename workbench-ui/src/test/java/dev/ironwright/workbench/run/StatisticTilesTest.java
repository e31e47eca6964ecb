package dev.ironwright.workbench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;

class StatisticTilesTest {

    @ParameterizedTest(name = "an axis for {0} ends at {1}")
    @CsvSource({"0, 4", "3, 4", "11, 12", "446281, 600000", "99, 100", "850, 1000"})
    void chartAxisEndsAtARoundNumber(double maximum, double end) {
        assertEquals(end, AxisScale.roundedMaximum(maximum));
    }

    @Test
    void historyOfALongSearchHasABoundedNumberOfPoints() {
        var history = new SearchHistory();
        for (int i = 1; i <= 100_000; i++) {
            history.addSample(new Census(i, i, 1, 0, 0, Duration.ofMillis(100L * i)));
        }
        var points = history.samples();
        assertTrue(points.size() <= 600, () -> points.size() + " points");
        assertTrue(points.size() >= 200, () -> points.size() + " points");
        assertEquals(1, points.getFirst().distinctStateCount());
    }

    @Test
    void coverageTableMarksUntakenActionsAndUnevaluatedClaims() {
        var rows = CoverageRow.rowsOf(Relays.report(new Verdict.Holds()));
        assertEquals(
                List.of(
                        new CoverageRow(
                                "action",
                                "Hand",
                                "12",
                                "5",
                                "over (9 times) · has no token (3 times)",
                                false),
                        new CoverageRow("action", "Take", "0", "0", "", true),
                        new CoverageRow(
                                "invariant",
                                "NeverTwice",
                                "0",
                                "",
                                "never evaluated: no matching arguments",
                                true)),
                rows);
    }
}
