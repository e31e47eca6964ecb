package dev.ironwright.launcher.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

class ProgressLineTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    private final AtomicLong clock = new AtomicLong();

    @Test
    void redirectedProgressIsWrittenEveryFiveSeconds() {
        var line = new ProgressLine(console(Set.of()), clock::get);
        for (var second = 1; second <= 11; second++) {
            var now = second;
            clock.set(Duration.ofSeconds(second).toNanos());
            line.print(() -> "second " + now);
        }
        line.erase();
        assertEquals("second 5%nsecond 10%n".formatted(), output());
    }

    @Test
    void progressLineOnATerminalIsUpdatedInPlaceAndFinallyErased() {
        var line =
                new ProgressLine(
                        console(Set.of(ProcessEnvironment.StandardStream.ERR)), clock::get);
        clock.set(Duration.ofMillis(50).toNanos());
        line.print(() -> "too soon");
        clock.set(Duration.ofMillis(100).toNanos());
        line.print(() -> "one");
        clock.set(Duration.ofMillis(200).toNanos());
        line.print(() -> "two");
        line.erase();
        line.erase();
        assertEquals("\r\033[K\033[?7lone\033[?7h\r\033[K\033[?7ltwo\033[?7h\r\033[K", output());
    }

    private Console console(Set<ProcessEnvironment.StandardStream> terminalStreams) {
        var environment =
                new ProcessEnvironment(
                        Map.of(), terminalStreams, ProcessEnvironment.DisplayAvailability.MISSING);
        return new Console(stream, stream, environment);
    }

    private String output() {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
