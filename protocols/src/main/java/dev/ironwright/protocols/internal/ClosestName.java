package dev.ironwright.protocols.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/// Suggests a correction for a misspelled name.
public final class ClosestName {

    private ClosestName() {}

    /// Returns the end of an "unknown name" message: the valid names and the closest one, if any.
    public static String suggestion(String name, Collection<String> candidates) {
        if (candidates.isEmpty()) {
            return "; none are available";
        }
        var sortedNames = candidates.stream().sorted().toList();
        return "; choose one of "
                + sortedNames
                + to(name, sortedNames).map("; did you mean %s?"::formatted).orElse("");
    }

    /// Returns the closest name that starts with `name` or differs in about a third of its
    /// characters at most.
    public static Optional<String> to(String input, Collection<String> candidates) {
        int limit = Math.max(input.length() < 4 ? 1 : 2, (input.length() + 1) / 3);
        return candidates.stream()
                .filter(name ->
                        distance(input, name) <= limit
                                || (input.length() >= 2 && name.startsWith(input)))
                .min(Comparator.comparingInt(name -> distance(input, name)));
    }

    /// Returns the case-insensitive Levenshtein distance.
    public static int distance(String one, String other) {
        var a = one.toLowerCase(Locale.ROOT);
        var b = other.toLowerCase(Locale.ROOT);
        var previousRow = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            previousRow[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            var row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                var substitutionCost =
                        previousRow[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(substitutionCost, 1 + Math.min(previousRow[j], row[j - 1]));
            }
            previousRow = row;
        }
        return previousRow[b.length()];
    }
}
