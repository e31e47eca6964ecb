package dev.ironwright.reports.options;

import dev.ironwright.explorer.Storage;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Parses option values: counts, durations, memory sizes and choices. All methods throw
/// [OptionException] for invalid input.
public final class OptionValueParser {

    private static final Pattern MEMORY_PATTERN = Pattern.compile("(\\d{1,9})([mMgG])");
    private static final Pattern DURATION_PATTERN = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

    private static final Duration MAX_DURATION = Duration.ofDays(365);
    private static final long MAX_MEMORY_BYTES = 65_536L << 30;

    private OptionValueParser() {}

    /// Parses an integer from 1 to `max`, ignoring underscores.
    public static long parseCount(String optionName, String text, long max) {
        try {
            var value = Long.parseLong(text.replace("_", ""));
            if (value >= 1 && value <= max) {
                return value;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        var rangeText =
                max == Long.MAX_VALUE
                        ? "of at least 1"
                        : String.format(Locale.ROOT, "from 1 to %,d", max);
        throw OptionException.invalidValue(
                optionName,
                text,
                "a whole number %s, such as %s 4".formatted(rangeText, optionName),
                max < Integer.MAX_VALUE ? "an integer " + rangeText : "a positive integer");
    }

    /// Parses a duration such as `500ms`, `60s`, `5m` or `1h`.
    public static Duration parseDuration(String optionName, String text) {
        var matcher = DURATION_PATTERN.matcher(text);
        if (!matcher.matches() || Long.parseLong(matcher.group(1)) == 0) {
            throw OptionException.invalidValue(
                    optionName,
                    text,
                    "a duration such as 500ms, 60s, 5m or 1h",
                    "a duration such as 60s, 5m or 1h");
        }
        var amount = Long.parseLong(matcher.group(1));
        var duration =
                switch (matcher.group(2)) {
                    case "ms" -> Duration.ofMillis(amount);
                    case "s" -> Duration.ofSeconds(amount);
                    case "m" -> Duration.ofMinutes(amount);
                    default -> Duration.ofHours(amount);
                };
        if (duration.compareTo(MAX_DURATION) > 0) {
            throw OptionException.invalidValue(
                    optionName, text, "a duration of at most 8760h (one year)");
        }
        return duration;
    }

    /// Parses a memory size such as `512m` or `4g`, and returns it in bytes.
    public static long parseMemoryBytes(String optionName, String text) {
        var matcher = MEMORY_PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw OptionException.invalidValue(
                    optionName,
                    text,
                    "an amount of memory such as 512m or 4g",
                    "a size such as 512m or 4g");
        }
        long amount = Long.parseLong(matcher.group(1));
        long bytes = matcher.group(2).equalsIgnoreCase("g") ? amount << 30 : amount << 20;
        if (bytes < Storage.LEAST_MEMORY || bytes > MAX_MEMORY_BYTES) {
            throw OptionException.invalidValue(
                    optionName, text, "an amount of memory from 256m to 65536g");
        }
        return bytes;
    }

    /// Returns the text if it is one of the choices.
    public static String parseChoice(String optionName, String text, List<String> choices) {
        if (!choices.contains(text)) {
            throw OptionException.invalidValue(optionName, text, String.join(" or ", choices));
        }
        return text;
    }
}
