package dev.ironwright.invariants.report;

import dev.ironwright.explorer.Trace;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Formats numbers, durations, sizes and lists.
public final class Words {

    private Words() {}

    /// With thousands separators, such as `1,146`.
    public static String count(long number) {
        return count(BigInteger.valueOf(number));
    }

    public static String count(BigInteger number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /// A number and its noun, such as `1 claim` or `2 claims`.
    public static String count(long number, String noun) {
        return count(BigInteger.valueOf(number), noun);
    }

    public static String count(BigInteger number, String noun) {
        return count(number) + " " + (number.equals(BigInteger.ONE) ? noun : plural(noun));
    }

    /// Formats the length of a trace, such as `3 steps`.
    public static String steps(Trace trace) {
        return count(trace.transitions().size(), "step");
    }

    private static String plural(String noun) {
        return noun.endsWith("s") ? noun + "es" : noun + "s";
    }

    /// Such as `0.21 s`, `12.3 s`, `3 min 20 s` or `2 h 02 min`.
    public static String duration(Duration time) {
        var seconds = time.toMillis() / 1e3;
        if (seconds < 10) {
            return String.format(Locale.ROOT, "%.2f s", seconds);
        }
        if (seconds < 60) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        }
        return time.toHours() < 1
                ? "%d min %02d s".formatted(time.toMinutes(), time.toSecondsPart())
                : "%d h %02d min".formatted(time.toHours(), time.toMinutesPart());
    }

    /// Bytes as `412 MiB` or `1.5 GiB`.
    public static String memory(long bytes) {
        return bytes < 1L << 30
                ? count(bytes >> 20) + " MiB"
                : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
    }

    /// Formats an approximate number, such as `9,999`, `430 k` or `13.25 M`.
    public static String brief(double number) {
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
    public static String probability(double value) {
        return value == 0 ? "0" : String.format(Locale.ROOT, "%.1e", value);
    }

    /// Joins with commas and a last `and`.
    public static String list(List<String> items) {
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
