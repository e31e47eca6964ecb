package dev.ironwright.launcher.console;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Shows progress on standard error, updated in place on a terminal and otherwise printed every
/// five seconds.
public final class ProgressLine {

    private static final Duration IN_PLACE = Duration.ofMillis(100);
    private static final Duration IN_LINES = Duration.ofSeconds(5);
    private static final String CLEAR_LINE = "\r\033[K";

    /// A line longer than the terminal is cut rather than broken, or it could not be overwritten.
    private static final String WITHOUT_WRAPPING = "\033[?7l";

    private static final String WITH_WRAPPING = "\033[?7h";

    private final Console console;
    private final boolean inPlace;
    private final LongSupplier nanoTime;
    private long spoken;
    private boolean shown;

    public ProgressLine(Console console, LongSupplier nanoTime) {
        this.console = console;
        this.inPlace =
                console.around().watches(ProcessEnvironment.Stream.ERR)
                        && !console.around().isDumb();
        this.nanoTime = nanoTime;
        this.spoken = nanoTime.getAsLong();
    }

    /// Shows the line, unless the previous update was too recent.
    public synchronized void say(Supplier<String> line) {
        var now = nanoTime.getAsLong();
        var pause = inPlace ? IN_PLACE : IN_LINES;
        if (Duration.ofNanos(now - spoken).compareTo(pause) < 0) {
            return;
        }
        spoken = now;
        if (inPlace) {
            console.err().print(CLEAR_LINE + WITHOUT_WRAPPING + line.get() + WITH_WRAPPING);
            console.err().flush();
            shown = true;
        } else {
            console.note(line.get());
        }
    }

    /// Erases the progress line.
    public synchronized void done() {
        if (shown) {
            console.err().print(CLEAR_LINE);
            console.err().flush();
            shown = false;
        }
    }
}
