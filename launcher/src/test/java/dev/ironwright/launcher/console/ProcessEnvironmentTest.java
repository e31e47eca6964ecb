package dev.ironwright.launcher.console;

import static dev.ironwright.launcher.console.ProcessEnvironment.StandardStream.ERR;
import static dev.ironwright.launcher.console.ProcessEnvironment.StandardStream.OUT;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.reports.text.AnsiStyle;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Set;

class ProcessEnvironmentTest {

    @Test
    void onlyTerminalStreamsUseColours() {
        var environment =
                new ProcessEnvironment(
                        Map.of(), Set.of(ERR), ProcessEnvironment.DisplayAvailability.THERE);
        assertEquals(AnsiStyle.ANSI, environment.style(ERR));
        assertEquals(AnsiStyle.NONE, environment.style(OUT));
    }

    @ParameterizedTest
    @CsvSource({"NO_COLOR, 1", "TERM, dumb"})
    void noColorVariableDisablesColours(String name, String value) {
        var environment =
                new ProcessEnvironment(
                        Map.of(name, value),
                        Set.of(OUT),
                        ProcessEnvironment.DisplayAvailability.THERE);
        assertEquals(AnsiStyle.NONE, environment.style(OUT));
    }

    @Test
    void emptyNoColorVariableKeepsColours() {
        var environment =
                new ProcessEnvironment(
                        Map.of("NO_COLOR", ""),
                        Set.of(OUT),
                        ProcessEnvironment.DisplayAvailability.THERE);
        assertEquals(AnsiStyle.ANSI, environment.style(OUT));
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # variable,     system,   platform,  display
                    DISPLAY,         Linux,    '',        THERE
                    WAYLAND_DISPLAY, Linux,    '',        MISSING
                    OTHER,           Linux,    '',        MISSING
                    OTHER,           Linux,    Headless,  THERE
                    OTHER,           Mac OS X, '',        THERE
                    """)
    void detectsWhetherADisplayIsAvailable(
            String variable,
            String system,
            String platform,
            ProcessEnvironment.DisplayAvailability display) {
        assertEquals(
                display,
                ProcessEnvironment.DisplayAvailability.of(
                        Map.of(variable, ":0"), system, platform));
    }

    @ParameterizedTest
    @CsvSource({"OTHER, NONE", "WT_SESSION, ANSI", "TERM, ANSI"})
    void windowsConsoleGetsAnsiCodesOnlyIfItIdentifiesItself(String variable, AnsiStyle style) {
        var variables = ProcessEnvironment.withWindowsTerminalType(Map.of(variable, "any"));
        var environment =
                new ProcessEnvironment(
                        variables, Set.of(OUT), ProcessEnvironment.DisplayAvailability.THERE);
        assertEquals(style, environment.style(OUT));
        assertEquals(style == AnsiStyle.NONE, environment.isDumbTerminal());
    }
}
