package dev.ironwright.launcher.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

class WindowCommandTest {

    @Test
    void startingOnWaylandWithoutX11SuggestsInstallingXwayland() {
        var err = new ByteArrayOutputStream();
        var stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        var environment =
                new ProcessEnvironment(
                        Map.of("WAYLAND_DISPLAY", "wayland-0"),
                        Set.of(),
                        ProcessEnvironment.DisplayAvailability.MISSING);
        assertEquals(
                153,
                new CommandDispatcher(new Console(stream, stream, environment)).run(List.of()));
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("install Xwayland"));
    }

    @Test
    void missingLibraryOrDisplayIsReportedWithARemedy() {
        assertTrue(
                WindowCommand.toolkitFailureMessage("Unable to load glass GTK library.")
                        .contains("install libgtk-3-0"));
        assertTrue(
                WindowCommand.toolkitFailureMessage("Unable to open DISPLAY")
                        .contains("Set DISPLAY to"));
    }

    @Test
    void unrelatedExceptionIsNotClassifiedAsAJavaFxStartupFailure() {
        assertTrue(WindowCommand.isJavaFxStartupFailure(new UnsatisfiedLinkError("libgtk-3.so.0")));
        assertFalse(WindowCommand.isJavaFxStartupFailure(new UnsupportedOperationException()));
    }
}
