package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Plan.PartialOrder;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;

/// Tests how many states partial-order reduction saves on the samples. [VariantsTest] tests
/// that it still finds every seeded bug.
class PartialOrderSamplesTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    register-paxos, 3026
                    ring-election,  22
                    """)
    void partialOrderReductionYieldsExpectedStateCount(String sample, long states) {
        var instance = Loader.load(sample).model().within(Map.of(), Optional.empty());
        var plan = Plan.DEFAULT.withPartialOrder(PartialOrder.ON);
        var report = Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
        assertTrue(report.partialOrder().reduced());
        assertEquals("holds", report.verdict().label());
        assertEquals(states, report.census().distinct());
    }
}
