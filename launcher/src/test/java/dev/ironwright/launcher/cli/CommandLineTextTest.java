package dev.ironwright.launcher.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.protocols.internal.ClosestName;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests `--expect` parsing, spelling suggestions and the printed rerun command.
class CommandLineTextTest {

    @Test
    void aCommandLineCanBeCopiedIntoAShell() {
        var command =
                new CommandLineBuilder("check")
                        .parameter("My Protocol.java")
                        .settings(Map.of("ids", "3,1,2"))
                        .all("--property", List.of("It's"))
                        .option("--workers", Optional.of(2))
                        .option("--trace", Optional.empty());
        assertEquals(
                "./ironwright check 'My Protocol.java' --set ids=3,1,2 --property 'It'\\''s'"
                        + " --workers 2",
                command.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "chek, check",
        "simulat, simulate",
        "traec, trace",
        "gen, generate",
        "wndow, window"
    })
    void misspelledNameGetsTheClosestSuggestion(String misspelling, String expectedSuggestion) {
        assertEquals(
                Optional.of(expectedSuggestion), ClosestName.to(misspelling, Commands.names()));
    }

    @Test
    void dissimilarNameGetsNoSuggestion() {
        assertEquals(Optional.empty(), ClosestName.to("frobnicate", Commands.names()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "holds:Claim", "deadlock:x", "violated "})
    void unknownExpectedVerdictIsRejected(String text) {
        assertThrows(OptionException.class, () -> Expectation.of(text));
    }

    @Test
    void expectedVerdictMayNameAnUnreachedGoal() {
        var verdict = new Verdict.Unreached(List.of("A", "B"));
        assertTrue(Expectation.of("unreached").isMetBy(verdict));
        assertTrue(Expectation.of("unreached:B").isMetBy(verdict));
        assertTrue(!Expectation.of("unreached:C").isMetBy(verdict));
        assertEquals("unreached:A,B", Expectation.found(verdict));
    }
}
