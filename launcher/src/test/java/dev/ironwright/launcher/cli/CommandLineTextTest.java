package dev.ironwright.launcher.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.reports.options.OptionException;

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
                        .addArgument("My Protocol.java")
                        .addBoundSettings(Map.of("ids", "3,1,2"))
                        .addRepeatedOption("--property", List.of("It's"))
                        .addOption("--workers", Optional.of(2))
                        .addOption("--trace", Optional.empty());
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
                Optional.of(expectedSuggestion),
                ClosestName.findClosest(misspelling, CommandDispatcher.commandNames()));
    }

    @Test
    void dissimilarNameGetsNoSuggestion() {
        assertEquals(
                Optional.empty(),
                ClosestName.findClosest("frobnicate", CommandDispatcher.commandNames()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "holds:Claim", "deadlock:x", "violated "})
    void unknownExpectedVerdictIsRejected(String text) {
        assertThrows(OptionException.class, () -> ExpectedVerdict.of(text));
    }

    @Test
    void expectedVerdictMayNameAnUnreachedGoal() {
        var verdict = new Verdict.Unreached(List.of("A", "B"));
        assertTrue(ExpectedVerdict.of("unreached").isMetBy(verdict));
        assertTrue(ExpectedVerdict.of("unreached:B").isMetBy(verdict));
        assertTrue(!ExpectedVerdict.of("unreached:C").isMetBy(verdict));
        assertEquals("unreached:A,B", ExpectedVerdict.formatVerdict(verdict));
    }
}
