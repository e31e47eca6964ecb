package dev.ironwright.protocols.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/// Suggests a correction for a misspelled name.
public final class ClosestName {

    private ClosestName() {}

    /// Returns the end of an "unknown name" message: the valid names and the closest one, if any.
    public static String suggestionText(String name, Collection<String> candidates) {
        if (candidates.isEmpty()) {
            return "; none are available";
        }
        var sortedNames = candidates.stream().sorted().toList();
        return "; choose one of "
                + sortedNames
                + findClosest(name, sortedNames).map("; did you mean %s?"::formatted).orElse("");
    }

    /// Returns the closest name that starts with `name` or differs in about a third of its
    /// characters at most.
    public static Optional<String> findClosest(
            String misspelledName, Collection<String> candidates) {
        int maxDistance =
                Math.max(misspelledName.length() < 4 ? 1 : 2, (misspelledName.length() + 1) / 3);
        return candidates.stream()
                .filter(name ->
                        editDistance(misspelledName, name) <= maxDistance
                                || (misspelledName.length() >= 2
                                        && name.startsWith(misspelledName)))
                .min(Comparator.comparingInt(name -> editDistance(misspelledName, name)));
    }

    /// Returns the case-insensitive Levenshtein distance.
    public static int editDistance(String firstName, String secondName) {
        var firstLowerCase = firstName.toLowerCase(Locale.ROOT);
        var secondLowerCase = secondName.toLowerCase(Locale.ROOT);
        var previousRow = new int[secondLowerCase.length() + 1];
        for (int j = 0; j <= secondLowerCase.length(); j++) {
            previousRow[j] = j;
        }
        for (int i = 1; i <= firstLowerCase.length(); i++) {
            var currentRow = new int[secondLowerCase.length() + 1];
            currentRow[0] = i;
            for (int j = 1; j <= secondLowerCase.length(); j++) {
                var substitutionCost =
                        previousRow[j - 1]
                                + (firstLowerCase.charAt(i - 1) == secondLowerCase.charAt(j - 1)
                                        ? 0
                                        : 1);
                currentRow[j] =
                        Math.min(substitutionCost, 1 + Math.min(previousRow[j], currentRow[j - 1]));
            }
            previousRow = currentRow;
        }
        return previousRow[secondLowerCase.length()];
    }
}
