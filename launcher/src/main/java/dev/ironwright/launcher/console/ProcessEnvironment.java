package dev.ironwright.launcher.console;

import dev.ironwright.invariants.report.text.AnsiStyle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/// The process's environment variables, terminals and display.
///
/// @param watched the streams that are connected to a terminal
public record ProcessEnvironment(
        Map<String, String> environment, Set<Stream> watched, Display display) {

    /// Whether a graphical display is available.
    public enum Display {
        THERE,
        MISSING;

        /// Checks for X11 on Linux, and assumes a display on other systems.
        static Display of(Map<String, String> environment, String system, String platform) {
            var set = !environment.getOrDefault("DISPLAY", "").isEmpty();
            var there = set || !system.startsWith("Linux") || platform.equals("Headless");
            return there ? THERE : MISSING;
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
        watched = Set.copyOf(watched);
    }

    /// Streams into files, as in a test.
    public static ProcessEnvironment unwatched() {
        return new ProcessEnvironment(Map.of(), Set.of(), Display.MISSING);
    }

    /// The ones of this process.
    public static ProcessEnvironment ofProcess() {
        var out = Stream.OUT;
        var err = Stream.ERR;
        var watched =
                isTerminal(out)
                        ? isTerminal(err) ? Set.of(out, err) : Set.of(out)
                        : isTerminal(err) ? Set.of(err) : Set.<Stream>of();
        var system = System.getProperty("os.name", "");
        var platform = System.getProperty("glass.platform", "");
        return new ProcessEnvironment(
                System.getenv(), watched, Display.of(System.getenv(), system, platform));
    }

    /// The JDK only tells of input and output together, so Linux is asked for the one stream.
    ///
    /// JDK 25 gives no console where there is no terminal, as JDK 21 did; those between gave one.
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
            // Not to be read: the JDK's answer is good enough.
        }
        var console = System.console();
        return console != null && console.isTerminal();
    }

    /// Returns whether the stream is connected to a terminal.
    public boolean watches(Stream stream) {
        return watched.contains(stream);
    }

    /// True when the terminal can neither move its cursor nor show colours.
    public boolean isDumb() {
        return "dumb".equals(environment.get("TERM"));
    }

    /// Returns whether to print stack traces for internal errors.
    public boolean debugs() {
        return !environment.getOrDefault("IRONWRIGHT_DEBUG", "").isEmpty();
    }

    /// The colours for this stream: none into a file, nor where the user wants none.
    public AnsiStyle ink(Stream stream) {
        var plain =
                !environment.getOrDefault("NO_COLOR", "").isEmpty() || isDumb() || !watches(stream);
        return plain ? AnsiStyle.NONE : AnsiStyle.ANSI;
    }
}
