package dev.ironwright.runtime.internal.config;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the durations in configuration files and command lines.
public final class Durations {

    private static final Pattern DURATION = Pattern.compile("([1-9]\\d{0,9})\\h*(ms|s|m|h)");

    private Durations() {}

    /// Returns the positive duration of a text such as `500ms`, or empty if it is malformed.
    public static Optional<Duration> parse(String text) {
        var matcher = DURATION.matcher(text.toLowerCase(Locale.ROOT));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long amount = Long.parseLong(matcher.group(1));
        var duration =
                switch (matcher.group(2)) {
                    case "ms" -> Duration.ofMillis(amount);
                    case "s" -> Duration.ofSeconds(amount);
                    case "m" -> Duration.ofMinutes(amount);
                    default -> Duration.ofHours(amount);
                };
        // Callers convert it to nanoseconds.
        return Optional.of(duration).filter(it -> it.toHours() < 1_000_000);
    }
}
