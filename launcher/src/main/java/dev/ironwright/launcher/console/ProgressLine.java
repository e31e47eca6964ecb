package dev.ironwright.launcher.console;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Shows progress on standard error, updated in place on a terminal and otherwise printed every
/// five seconds.
public final class ProgressLine {

    private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(100);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);
    private static final String CLEAR_LINE = "\r\033[K";

    /// Truncates long lines, because a wrapped line cannot be overwritten.
    private static final String WITHOUT_WRAPPING = "\033[?7l";

    private static final String WITH_WRAPPING = "\033[?7h";

    private final Console console;
    private final boolean inPlace;
    private final LongSupplier nanoTime;
    private long lastUpdateNanos;
    private boolean isVisible;

    public ProgressLine(Console console, LongSupplier nanoTime) {
        this.console = console;
        this.inPlace =
                console.processEnvironment().hasTerminal(ProcessEnvironment.Stream.ERR)
                        && !console.processEnvironment().isDumb();
        this.nanoTime = nanoTime;
        this.lastUpdateNanos = nanoTime.getAsLong();
    }

    /// Shows the line, unless the previous update was too recent.
    public synchronized void print(Supplier<String> line) {
        var now = nanoTime.getAsLong();
        var interval = inPlace ? TERMINAL_INTERVAL : LOG_INTERVAL;
        if (Duration.ofNanos(now - lastUpdateNanos).compareTo(interval) < 0) {
            return;
        }
        lastUpdateNanos = now;
        if (inPlace) {
            console.err().print(CLEAR_LINE + WITHOUT_WRAPPING + line.get() + WITH_WRAPPING);
            console.err().flush();
            isVisible = true;
        } else {
            console.printErr(line.get());
        }
    }

    /// Erases the progress line.
    public synchronized void done() {
        if (isVisible) {
            console.err().print(CLEAR_LINE);
            console.err().flush();
            isVisible = false;
        }
    }
}
