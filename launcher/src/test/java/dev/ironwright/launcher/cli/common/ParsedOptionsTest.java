package dev.ironwright.launcher.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.cli.CommandDispatcher;
import dev.ironwright.protocols.Network;
import dev.ironwright.reports.options.OptionException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

class ParsedOptionsTest {

    @ParameterizedTest
    @CsvSource({"500ms, 500", "60s, 60000", "5m, 300000", "1h, 3600000"})
    void parsesDurations(String text, long millis) {
        assertEquals(
                Optional.of(Duration.ofMillis(millis)),
                parseOptions("check", "lock", "--max-time", text).durationValue("--max-time"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"60", "0s", "-1s", "1d", "s", "1.5s", "99999999999s"})
    void rejectsMalformedDurations(String text) {
        var options = parseOptions("check", "lock", "--max-time=" + text);
        var thrown = assertThrows(OptionException.class, () -> options.durationValue("--max-time"));
        assertTrue(thrown.getMessage().contains("--max-time: " + text), thrown.getMessage());
    }

    @Test
    void lastOfRepeatedSettingsWins() {
        var options =
                parseOptions("check", "x", "--set", "ids=3,1,2", "--set=n=1", "--set", "n=a=b");
        assertEquals(Map.of("ids", "3,1,2", "n", "a=b"), options.nameValuePairs("--set"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-3", "many", "99999999999"})
    void rejectsMalformedCounts(String text) {
        var options = parseOptions("check", "x", "--workers=" + text);
        assertThrows(OptionException.class, () -> options.positiveInt("--workers"));
    }

    @Test
    void readsLargeNumbersWithUnderscores() {
        assertEquals(
                Optional.of(10_000_000_000L),
                parseOptions("check", "x", "--max-states", "10_000_000_000")
                        .positiveLong("--max-states"));
    }

    @Test
    void omittedOptionsAreEmpty() {
        var options = parseOptions("check", "x");
        assertEquals(Optional.empty(), options.stringValue("--trace"));
        assertEquals(Optional.empty(), options.networkOverride("--network"));
        assertEquals(OutputFormat.TEXT, options.outputFormat());
        assertEquals(Map.of(), options.nameValuePairs("--set"));
    }

    @Test
    void parsesNetworkNames() {
        assertEquals(
                Optional.of(Network.UNORDERED_LOSSY),
                parseOptions("check", "x", "--network", "unordered-lossy")
                        .networkOverride("--network"));
    }

    private static ParsedOptions parseOptions(String command, String... arguments) {
        return new ParsedOptions(
                new CommandLine(CommandDispatcher.commandSpecOf(command)).parseArgs(arguments));
    }
}
