package dev.ironwright.operations.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.ModelUse;
import dev.ironwright.explorer.internal.simulation.WalkProgress;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.OptionalInt;

/// Tests the limits and the progress messages of a simulation.
class SimulationRequestTest {

    @Test
    void eachLimitAloneDecidesTheLength() {
        var timed = SimulationOptions.parse(1, Map.of("--max-time", "1h"));
        assertEquals(Long.MAX_VALUE, timed.maxSteps());
        assertEquals(OptionalInt.empty(), timed.walks());
        assertEquals(
                Plan.DEFAULT.withSelectedSets(true),
                SimulationOptions.parse(1, Map.of("--max-steps", "5")).plan());
        assertEquals(1_000_000, SimulationOptions.parse(1, Map.of()).maxSteps());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"10 | still finding new ones", "200000 | none new for 200,000 steps"})
    void progressTellsWhetherSituationsAreNew(long idleSteps, String trend) {
        var progress =
                new WalkProgress(
                        new WalkReport.Lengths(2, 300_002, 1, 1), 7, idleSteps, ModelUse.NONE);
        assertEquals(
                "simulating: 2 walks · 300,000 steps · 7 situations, " + trend,
                SimulationRequest.progressMessage(progress));
    }
}
