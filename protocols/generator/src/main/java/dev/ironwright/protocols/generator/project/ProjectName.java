package dev.ironwright.protocols.generator.project;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A project name split into words, from which the class name and Maven artifact ID are
/// derived: `café lock` becomes `CafeLock` and `cafe-lock`.
///
/// @param words ASCII letters and digits; the first word begins with a letter
public record ProjectName(List<String> words) {

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern NON_ASCII_ALPHANUMERIC =
            Pattern.compile("[\\p{L}\\p{N}&&[^a-zA-Z0-9]]");

    /// Parses a folder name, dropping accents and punctuation.
    ///
    /// @throws IllegalArgumentException if no Java class name can be derived from it
    public static ProjectName of(String name) {
        var unaccentedName =
                ACCENTS.matcher(Normalizer.normalize(name, Normalizer.Form.NFD)).replaceAll("");
        var words =
                Arrays.stream(unaccentedName.split("[^\\p{L}\\p{N}]+"))
                        .filter(word -> !word.isEmpty())
                        .toList();
        if (words.isEmpty()
                || NON_ASCII_ALPHANUMERIC.matcher(unaccentedName).find()
                || !Character.isLetter(words.getFirst().charAt(0))) {
            throw new IllegalArgumentException(
                    "cannot derive a Java class name from '"
                            + name
                            + "'; start with a letter and use a-z and digits, as in my-protocol");
        }
        return new ProjectName(words);
    }

    /// The name of a class, such as `MyLock`.
    public String className() {
        return words.stream()
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }

    /// The name of a Maven artifact, such as `my-lock`.
    String artifactId() {
        return String.join("-", words).toLowerCase(Locale.ROOT);
    }
}
