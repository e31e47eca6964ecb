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

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final Duration REPEAT_AFTER = Duration.ofMinutes(1);
    private static final int RECENT_WARNINGS = 100;

    private final HostName self;
    private final InstantSource clock;
    private final Consumer<String> lines;
    private final SequencedMap<String, Instant> recentMessages = new LinkedHashMap<>();

    public ServerLog(HostName self, InstantSource clock, Consumer<String> lines) {
        this.self = self;
        this.clock = clock;
        this.lines = lines;
    }

    /// Logs a normal event if `reports` is a log. Other consumers receive only warnings.
    public static void info(Consumer<String> reports, String message) {
        if (reports instanceof ServerLog log) {
            log.write("INFO", message);
        }
    }

    /// Logs a warning, unless the same one was logged within the last minute.
    @Override
    public synchronized void accept(String message) {
        var now = clock.instant();
        var last = recentMessages.get(message);
        if (last == null || Duration.between(last, now).abs().compareTo(REPEAT_AFTER) >= 0) {
            recentMessages.putLast(message, now);
            if (recentMessages.size() > RECENT_WARNINGS) {
                recentMessages.pollFirstEntry();
            }
            write("WARN", message);
        }
    }

    public void error(String message) {
        write("ERROR", message);
    }

    private void write(String level, String message) {
        // Messages can quote a peer, which must not be able to forge lines.
        var text = message.replaceAll("\\R|\\p{Cc}", " ");
        lines.accept("%s %-5s %s %s".formatted(TIME.format(clock.instant()), level, self, text));
    }
}
