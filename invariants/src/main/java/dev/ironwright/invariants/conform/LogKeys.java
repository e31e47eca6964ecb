package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.internal.ClosestName;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// The keys of a log line. Other keys are ignored unless they look like misspellings.
final class LogKeys {

    /// In the first line, promises a `kept` line for each reset that the host has no action for.
    static final String LOGS_RESETS = "logsResets";

    private static final List<String> HEADER_KEYS = List.of("host", "protocol", "bounds", "state");
    private static final List<String> STEP_KEYS =
            List.of("state time action parameters received sent changed kept delivery".split(" "));
    private static final Map<String, String> VARIANTS =
            Map.of(
                    "param",
                    "parameters",
                    "params",
                    "parameters",
                    "recv",
                    "received",
                    "sends",
                    "sent");

    private LogKeys() {}

    static boolean isKnown(String key) {
        return STEP_KEYS.contains(key)
                || HEADER_KEYS.contains(key)
                || key.equals("step")
                || key.equals(LOGS_RESETS);
    }

    /// @throws UnreadableLogException if an unknown key resembles a key that the line lacks
    static void checkSpelling(Set<String> keys, boolean isHeader, String location) {
        for (var key : keys) {
            if (isKnown(key)) {
                continue;
            }
            for (var known : isHeader ? HEADER_KEYS : STEP_KEYS) {
                if (!keys.contains(known) && resembles(key.toLowerCase(Locale.ROOT), known)) {
                    throw new UnreadableLogException(
                            "%s: unknown key \"%s\"; did you mean \"%s\"? Correct or rename the key."
                                    .formatted(location, key, known));
                }
            }
        }
    }

    /// Allows only one typo, because loggers add keys such as `status`, `type` and `seq`.
    private static boolean resembles(String key, String known) {
        return known.equals(VARIANTS.get(key))
                || (Math.abs(key.length() - known.length()) <= 1
                        && (ClosestName.editDistance(key, known) <= 1
                                || IntStream.range(1, key.length())
                                        .anyMatch(i -> transpose(key, i).equals(known))));
    }

    private static String transpose(String key, int i) {
        return key.substring(0, i - 1) + key.charAt(i) + key.charAt(i - 1) + key.substring(i + 1);
    }
}
