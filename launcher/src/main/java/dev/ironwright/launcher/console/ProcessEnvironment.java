package dev.ironwright.launcher.console;

import dev.ironwright.protocols.internal.OperatingSystem;
import dev.ironwright.reports.text.AnsiStyle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The process's environment variables, terminals and display.
///
/// @param terminalStreams the streams that are connected to a terminal
public record ProcessEnvironment(
        Map<String, String> environmentVariables,
        Set<StandardStream> terminalStreams,
        DisplayAvailability display) {
    private static final String NO_EXPLAIN = "IRONWRIGHT_NO_EXPLAIN";

    private static final String TERMINAL_PROPERTY_PREFIX = "ironwright.terminal.";

    /// Whether a graphical display is available.
    public enum DisplayAvailability {
        THERE,
        MISSING;

        /// Checks for X11 on Linux, and assumes a display on other systems.
        static DisplayAvailability of(
                Map<String, String> environmentVariables, String osName, String glassPlatform) {
            var hasDisplayVariable = !environmentVariables.getOrDefault("DISPLAY", "").isEmpty();
            var hasDisplay =
                    hasDisplayVariable
                            || !osName.startsWith("Linux")
                            || glassPlatform.equals("Headless");
            return hasDisplay ? THERE : MISSING;
        }
    }

    /// Standard output or standard error.
    public enum StandardStream {
        OUT(1),
        ERR(2);

        private final int fileDescriptor;

        StandardStream(int fileDescriptor) {
            this.fileDescriptor = fileDescriptor;
        }
    }

    public ProcessEnvironment {
        environmentVariables = Map.copyOf(environmentVariables);
        terminalStreams = Set.copyOf(terminalStreams);
    }

    /// The environment of a command that another program calls: it has no terminal or display,
    /// and spends no time on explanations or suspects.
    public static ProcessEnvironment withoutTerminal() {
        return new ProcessEnvironment(
                Map.of(NO_EXPLAIN, "1"), Set.of(), DisplayAvailability.MISSING);
    }

    /// Returns the environment of this process.
    public static ProcessEnvironment ofCurrentProcess() {
        var out = StandardStream.OUT;
        var err = StandardStream.ERR;
        var terminalStreams =
                isTerminal(out)
                        ? isTerminal(err) ? Set.of(out, err) : Set.of(out)
                        : isTerminal(err) ? Set.of(err) : Set.<StandardStream>of();
        var osName = System.getProperty("os.name", "");
        var glassPlatform = System.getProperty("glass.platform", "");
        return new ProcessEnvironment(
                OperatingSystem.isWindows()
                        ? withWindowsTerminalType(System.getenv())
                        : System.getenv(),
                terminalStreams,
                DisplayAvailability.of(System.getenv(), osName, glassPlatform));
    }

    /// The classic Windows console shows ANSI codes as text, so it counts as a dumb terminal.
    /// Windows Terminal, which interprets them, sets `WT_SESSION`.
    static Map<String, String> withWindowsTerminalType(Map<String, String> variables) {
        var result = new HashMap<>(variables);
        if (!variables.containsKey("WT_SESSION")) {
            result.putIfAbsent("TERM", "dumb");
        }
        return result;
    }

    /// Returns true if the stream is connected to a terminal. Reads `/proc` on Linux, because
    /// `System.console()` cannot test a single stream. Elsewhere, falls back to
    /// `System.console()`, which in JDK 25 is null if there is no terminal.
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal(StandardStream stream) {
        var descriptorLink = Path.of("/proc/self/fd/" + stream.fileDescriptor);
        try {
            if (Files.isSymbolicLink(descriptorLink)) {
                var linkTarget = Files.readSymbolicLink(descriptorLink).toString();
                return linkTarget.startsWith("/dev/pts/")
                        || linkTarget.startsWith("/dev/tty")
                        || linkTarget.equals("/dev/console");
            }
        } catch (IOException _) {
            // The link is unreadable, so fall back to the JDK's console.
        }
        var console = System.console();
        return Boolean.getBoolean(TERMINAL_PROPERTY_PREFIX + stream)
                || (console != null && console.isTerminal());
    }

    /// Returns the JVM options that tell a child which inherited streams are terminals. It has no
    /// `System.console()` if its input is a pipe.
    public List<String> terminalOptionsForChild() {
        return terminalStreams.stream()
                .map(stream -> "-D" + TERMINAL_PROPERTY_PREFIX + stream + "=true")
                .toList();
    }

    /// Returns whether the stream is connected to a terminal.
    public boolean hasTerminal(StandardStream stream) {
        return terminalStreams.contains(stream);
    }

    /// Returns true if the terminal supports neither cursor movement nor colours.
    public boolean isDumbTerminal() {
        return "dumb".equals(environmentVariables.get("TERM"));
    }

    /// Returns whether to print stack traces for internal errors.
    public boolean isDebugEnabled() {
        return !environmentVariables.getOrDefault("IRONWRIGHT_DEBUG", "").isEmpty();
    }

    /// Returns the colours for a stream: none if it is redirected or the user disabled them.
    public AnsiStyle style(StandardStream stream) {
        var isColourDisabled =
                !environmentVariables.getOrDefault("NO_COLOR", "").isEmpty()
                        || isDumbTerminal()
                        || !hasTerminal(stream);
        return isColourDisabled ? AnsiStyle.NONE : AnsiStyle.ANSI;
    }

    /// Returns true unless the user saves the time that explaining a violated claim takes.
    public boolean explainsViolations() {
        return environmentVariables.getOrDefault(NO_EXPLAIN, "").isEmpty();
    }
}
