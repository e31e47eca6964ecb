package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;

/// Checks the model of the checker's own concurrent fingerprint set.
class OpenAddressingTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    2, 3, 2,  2_023
                    2, 4, 3,  5_503
                    2, 5, 3,  5_623
                    """)
    void concurrentSetNeitherLosesNorDuplicatesKeys(
            String threads, String keys, String slots, String distinct) {
        var settings = Map.of("threads", threads, "keys", keys, "slots", slots);
        var instance = Loader.load("open-addressing").model().within(settings, Optional.empty());
        var report = Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(Long.parseLong(distinct.replace("_", "")), report.census().distinct());
    }

    @Tag("long")
    @Test
    void concurrentSetNeitherLosesNorDuplicatesKeysWithThreeThreads() {
        concurrentSetNeitherLosesNorDuplicatesKeys("3", "3", "2", "93_369");
    }
}
