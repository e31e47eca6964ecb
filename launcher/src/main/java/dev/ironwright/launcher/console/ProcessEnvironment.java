package dev.ironwright.launcher.console;

import dev.ironwright.invariants.report.text.AnsiStyle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/// The process's environment variables, terminals and display.
///
/// @param terminals the streams that are connected to a terminal
public record ProcessEnvironment(
        Map<String, String> environment, Set<Stream> terminals, Display display) {

    /// Whether a graphical display is available.
    public enum Display {
        THERE,
        MISSING;

        /// Checks for X11 on Linux, and assumes a display on other systems.
        static Display of(Map<String, String> environment, String system, String platform) {
            var hasDisplayVariable = !environment.getOrDefault("DISPLAY", "").isEmpty();
            var hasDisplay =
                    hasDisplayVariable
                            || !system.startsWith("Linux")
                            || platform.equals("Headless");
            return hasDisplay ? THERE : MISSING;
        }
    }

    /// Standard output or standard error.
    public enum Stream {
        OUT(1),
        ERR(2);

        private final int descriptor;

        Stream(int descriptor) {
            this.descriptor = descriptor;
        }
    }

    public ProcessEnvironment {
        environment = Map.copyOf(environment);
        terminals = Set.copyOf(terminals);
    }

    /// Returns an environment without terminals, variables or a display, as in a test.
    public static ProcessEnvironment withoutTerminal() {
        return new ProcessEnvironment(Map.of(), Set.of(), Display.MISSING);
    }

    /// Returns the environment of this process.
    public static ProcessEnvironment ofProcess() {
        var out = Stream.OUT;
        var err = Stream.ERR;
        var terminals =
                isTerminal(out)
                        ? isTerminal(err) ? Set.of(out, err) : Set.of(out)
                        : isTerminal(err) ? Set.of(err) : Set.<Stream>of();
        var system = System.getProperty("os.name", "");
        var platform = System.getProperty("glass.platform", "");
        return new ProcessEnvironment(
                System.getenv(), terminals, Display.of(System.getenv(), system, platform));
    }

    /// Returns true if the stream is connected to a terminal. Reads `/proc` on Linux, because
    /// `System.console()` cannot test a single stream.
    ///
    /// Unlike JDK 22 to 24, JDK 25 returns a null console if there is no terminal.
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal(Stream stream) {
        var link = Path.of("/proc/self/fd/" + stream.descriptor);
        try {
            if (Files.isSymbolicLink(link)) {
                var target = Files.readSymbolicLink(link).toString();
                return target.startsWith("/dev/pts/")
                        || target.startsWith("/dev/tty")
                        || target.equals("/dev/console");
            }
        } catch (IOException _) {
            // The link is unreadable, so fall back to the JDK's console.
        }
        var console = System.console();
        return console != null && console.isTerminal();
    }

    /// Returns whether the stream is connected to a terminal.
    public boolean hasTerminal(Stream stream) {
        return terminals.contains(stream);
    }

    /// Returns true if the terminal supports neither cursor movement nor colours.
    public boolean isDumb() {
        return "dumb".equals(environment.get("TERM"));
    }

    /// Returns whether to print stack traces for internal errors.
    public boolean isDebugEnabled() {
        return !environment.getOrDefault("IRONWRIGHT_DEBUG", "").isEmpty();
    }

    /// Returns the colours for a stream: none if it is redirected or the user disabled them.
    public AnsiStyle style(Stream stream) {
        var isColourDisabled =
                !environment.getOrDefault("NO_COLOR", "").isEmpty()
                        || isDumb()
                        || !hasTerminal(stream);
        return isColourDisabled ? AnsiStyle.NONE : AnsiStyle.ANSI;
    }
}
