package dev.ironwright.runtime.internal.status;

import dev.ironwright.runtime.HostName;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// A server's log: one line per event, with a UTC timestamp, a level and the server's name.
///
/// As a [Consumer] it logs warnings. Thread-safe.
public final class ServerLog implements Consumer<String> {

    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final Duration WARNING_REPEAT_INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_RECENT_WARNINGS = 100;

    private final HostName serverName;
    private final InstantSource clock;
    private final Consumer<String> lineSink;
    private final SequencedMap<String, Instant> recentWarningTimes = new LinkedHashMap<>();

    public ServerLog(HostName serverName, InstantSource clock, Consumer<String> lineSink) {
        this.serverName = serverName;
        this.clock = clock;
        this.lineSink = lineSink;
    }

    /// Logs a normal event if `logSink` is a log. Other consumers receive only warnings.
    public static void info(Consumer<String> logSink, String message) {
        if (logSink instanceof ServerLog log) {
            log.writeLine("INFO", message);
        }
    }

    /// Logs a warning, unless the same one was logged within the last minute.
    @Override
    public synchronized void accept(String message) {
        var now = clock.instant();
        var lastLoggedAt = recentWarningTimes.get(message);
        if (lastLoggedAt == null
                || Duration.between(lastLoggedAt, now).abs().compareTo(WARNING_REPEAT_INTERVAL)
                        >= 0) {
            recentWarningTimes.putLast(message, now);
            if (recentWarningTimes.size() > MAX_RECENT_WARNINGS) {
                recentWarningTimes.pollFirstEntry();
            }
            writeLine("WARN", message);
        }
    }

    public void error(String message) {
        writeLine("ERROR", message);
    }

    private void writeLine(String logLevel, String message) {
        // Messages can quote a peer, which must not be able to forge lines.
        var sanitizedMessage = message.replaceAll("\\R|\\p{Cc}", " ");
        lineSink.accept(
                "%s %-5s %s %s"
                        .formatted(
                                TIMESTAMP_FORMAT.format(clock.instant()),
                                logLevel,
                                serverName,
                                sanitizedMessage));
    }
}
