package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;

class TextFormatTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    210,     0.21 s
                    12340,   12.3 s
                    65000,   1 min 05 s
                    200000,  3 min 20 s
                    7325000, 2 h 02 min
                    """)
    void formatsDurationsInSuitableUnits(long millis, String words) {
        assertEquals(words, TextFormat.formatDuration(Duration.ofMillis(millis)));
    }

    @Test
    void formatsCountsWithSeparatorsAndPlurals() {
        assertEquals("10,340,352 states", TextFormat.formatCount(10_340_352, "state"));
        assertEquals("1 claim", TextFormat.formatCount(1, "claim"));
        assertEquals("0 losses", TextFormat.formatCount(0, "loss"));
    }

    @Test
    void joinsListsWithCommasAndFinalAnd() {
        assertEquals("", TextFormat.joinWithAnd(List.of()));
        assertEquals("a", TextFormat.joinWithAnd(List.of("a")));
        assertEquals("a, b and c", TextFormat.joinWithAnd(List.of("a", "b", "c")));
    }

    @Test
    void formatsProbabilitiesInScientificNotation() {
        assertEquals("1.1e-15", TextFormat.formatProbability(1.1e-15));
        assertEquals("0", TextFormat.formatProbability(0));
    }

    @ParameterizedTest
    @CsvSource({"12, 12", "430000, 430 k", "13250000, 13.25 M", "2500000000, 2.50 G"})
    void abbreviatesLargeNumbersWithSuffixes(double number, String text) {
        assertEquals(text, TextFormat.formatCompact(number));
        assertEquals("9,999", TextFormat.formatCompact(9999));
    }
}
