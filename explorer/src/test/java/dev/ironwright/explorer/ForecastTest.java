package dev.ironwright.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

class ForecastTest {

    /// The sizes of levels as a breadth-first search counts them.
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    register-paxos | 1 2 5 11 26 58 135 286 528 867 1311 1871 2425 2703 2533 1952 1188 546 178 38 4
                    abd-register   | 1 2 7 12 23 46 80 156 267 465 784 1290 2133 3106 3604 3114 1769 536 60
                    paxos-votes    | 1 3 12 28 75 192 447 960 1845 3312 5682 9075 13297 17784 21726 24692 26106 24324
                    """)
    void forecastIntervalUsuallyContainsActualStateCount(String model, String sizes) {
        var levels = Arrays.stream(sizes.strip().split(" ")).mapToLong(Long::parseLong).toArray();
        double totalStates = LongStream.of(levels).sum();
        int hits = 0;
        int forecasts = 0;
        for (int known = 6; known < levels.length; known++) {
            var forecast = Forecast.of(Arrays.copyOf(levels, known)).orElseThrow();
            forecasts++;
            hits += forecast.low() <= totalStates && totalStates <= forecast.high() ? 1 : 0;
        }
        assertTrue(hits >= 0.7 * forecasts, hits + " of " + forecasts);
    }

    @Test
    void forecastIsAtLeastTheNumberOfStatesAlreadyFound() {
        var levels = new long[] {1, 3, 9, 25, 60, 110, 150};
        var forecast = Forecast.of(levels).orElseThrow();
        assertEquals(forecast.states(), forecast.atLeast(358).states());
        var raised = forecast.atLeast(1_000_000);
        assertEquals(
                List.of(1e6, 1e6, 1e6, 1.0),
                List.of(raised.low(), raised.states(), raised.high(), raised.share()));
    }

    @Test
    void noForecastIsMadeFromOnlyFiveSearchLevels() {
        assertEquals(Optional.empty(), Forecast.of(new long[] {1, 2, 4, 8, 16}));
    }

    @Test
    void constantExponentialGrowthGivesInfiniteForecast() {
        var forecast = Forecast.ofTotals(List.of(1L, 3L, 7L, 15L, 31L, 63L, 127L)).orElseThrow();
        assertEquals(Double.POSITIVE_INFINITY, forecast.states());
        assertEquals(127, forecast.low());
    }
}
