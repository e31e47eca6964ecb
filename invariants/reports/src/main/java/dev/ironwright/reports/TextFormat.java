package dev.ironwright.reports;

import dev.ironwright.explorer.Trace;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Formats numbers, durations, sizes and lists.
public final class TextFormat {

    private TextFormat() {}

    /// With thousands separators, such as `1,146`.
    public static String formatCount(long number) {
        return formatCount(BigInteger.valueOf(number));
    }

    public static String formatCount(BigInteger number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /// A number and its noun, such as `1 claim` or `2 claims`.
    public static String formatCount(long number, String noun) {
        return formatCount(BigInteger.valueOf(number), noun);
    }

    public static String formatCount(BigInteger number, String noun) {
        return formatCount(number) + " " + (number.equals(BigInteger.ONE) ? noun : pluralize(noun));
    }

    /// Formats the length of a trace, such as `3 steps`.
    public static String formatStepCount(Trace trace) {
        return formatCount(trace.transitions().size(), "step");
    }

    private static String pluralize(String noun) {
        return noun.endsWith("s") ? noun + "es" : noun + "s";
    }

    /// Such as `0.21 s`, `12.3 s`, `3 min 20 s` or `2 h 02 min`.
    public static String formatDuration(Duration duration) {
        var seconds = duration.toMillis() / 1e3;
        if (seconds < 10) {
            return String.format(Locale.ROOT, "%.2f s", seconds);
        }
        if (seconds < 60) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        }
        return duration.toHours() < 1
                ? String.format(
                        Locale.ROOT,
                        "%s min %02d s",
                        duration.toMinutes(),
                        duration.toSecondsPart())
                : String.format(
                        Locale.ROOT, "%s h %02d min", duration.toHours(), duration.toMinutesPart());
    }

    /// Bytes as `412 MiB` or `1.5 GiB`.
    public static String formatMemory(long bytes) {
        return bytes < 1L << 30
                ? formatCount(bytes >> 20) + " MiB"
                : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
    }

    /// Formats an approximate number, such as `9,999`, `430 k` or `13.25 M`.
    public static String formatCompact(double number) {
        if (number < 1e4) {
            return String.format(Locale.ROOT, "%,.0f", number);
        }
        if (number < 1e6) {
            return String.format(Locale.ROOT, "%.0f k", number / 1e3);
        }
        return number < 1e9
                ? String.format(Locale.ROOT, "%.2f M", number / 1e6)
                : String.format(Locale.ROOT, "%.2f G", number / 1e9);
    }

    /// Two digits and an exponent when it is small, such as `1.1e-15`.
    public static String formatProbability(double value) {
        return value == 0 ? "0" : String.format(Locale.ROOT, "%.1e", value);
    }

    /// Joins with commas and a last `and`.
    public static String joinWithAnd(List<String> items) {
        return switch (items.size()) {
            case 0 -> "";
            case 1 -> items.getFirst();
            default ->
                    String.join(", ", items.subList(0, items.size() - 1))
                            + " and "
                            + items.getLast();
        };
    }
}
