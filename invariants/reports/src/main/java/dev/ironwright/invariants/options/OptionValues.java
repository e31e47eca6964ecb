package dev.ironwright.invariants.options;

import dev.ironwright.explorer.Storage;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Parses option values: counts, durations, memory sizes and choices. All methods throw
/// [OptionException] for invalid input.
public final class OptionValues {

    private static final Pattern MEMORY_PATTERN = Pattern.compile("(\\d{1,9})([mMgG])");
    private static final Pattern DURATION_PATTERN = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

    private static final Duration MAX_TIME = Duration.ofDays(365);
    private static final long MAX_MEMORY = 65_536L << 30;

    private OptionValues() {}

    /// Parses an integer from 1 to `max`, ignoring underscores.
    public static long count(String option, String text, long max) {
        try {
            var value = Long.parseLong(text.replace("_", ""));
            if (value >= 1 && value <= max) {
                return value;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        var range =
                max == Long.MAX_VALUE
                        ? "of at least 1"
                        : String.format(Locale.ROOT, "from 1 to %,d", max);
        throw OptionException.noSuchValue(
                option,
                text,
                "a whole number %s, such as %s 4".formatted(range, option),
                max < Integer.MAX_VALUE ? "an integer " + range : "a positive integer");
    }

    /// Parses a duration such as `500ms`, `60s`, `5m` or `1h`.
    public static Duration time(String option, String text) {
        var match = DURATION_PATTERN.matcher(text);
        if (!match.matches() || Long.parseLong(match.group(1)) == 0) {
            throw OptionException.noSuchValue(
                    option,
                    text,
                    "a duration such as 500ms, 60s, 5m or 1h",
                    "a duration such as 60s, 5m or 1h");
        }
        var number = Long.parseLong(match.group(1));
        var time =
                switch (match.group(2)) {
                    case "ms" -> Duration.ofMillis(number);
                    case "s" -> Duration.ofSeconds(number);
                    case "m" -> Duration.ofMinutes(number);
                    default -> Duration.ofHours(number);
                };
        if (time.compareTo(MAX_TIME) > 0) {
            throw OptionException.noSuchValue(
                    option, text, "a duration of at most 8760h (one year)");
        }
        return time;
    }

    /// Parses a memory size such as `512m` or `4g`, and returns it in bytes.
    public static long memory(String option, String text) {
        var match = MEMORY_PATTERN.matcher(text);
        if (!match.matches()) {
            throw OptionException.noSuchValue(
                    option,
                    text,
                    "an amount of memory such as 512m or 4g",
                    "a size such as 512m or 4g");
        }
        long number = Long.parseLong(match.group(1));
        long bytes = match.group(2).equalsIgnoreCase("g") ? number << 30 : number << 20;
        if (bytes < Storage.LEAST_MEMORY || bytes > MAX_MEMORY) {
            throw OptionException.noSuchValue(
                    option, text, "an amount of memory from 256m to 65536g");
        }
        return bytes;
    }

    /// Returns the text if it is one of the choices.
    public static String choice(String option, String text, List<String> choices) {
        if (!choices.contains(text)) {
            throw OptionException.noSuchValue(option, text, String.join(" or ", choices));
        }
        return text;
    }
}
