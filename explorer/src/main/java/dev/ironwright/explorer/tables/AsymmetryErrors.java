package dev.ironwright.explorer.tables;

import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.HashSet;
import java.util.regex.Pattern;

/// Creates the error for a model that declares hosts or values symmetric but treats them
/// differently.
public final class AsymmetryErrors {

    /// The start of a record component whose value is a collection or a record.
    private static final Pattern COMPOUND_COMPONENT = Pattern.compile("(\\p{L}\\w*=)\\w*[\\[{]");

    /// Longer components are omitted if they are the same throughout both results.
    private static final int MAX_UNCHANGED_COMPONENT_LENGTH = 80;

    private AsymmetryErrors() {}

    /// Returns the error for one asymmetric pair of results.
    ///
    /// @param asymmetricClass the asymmetric class
    /// @param problemDescription a description of the problem
    /// @param swapDescription the two swapped hosts or values
    /// @param originalResult the original result
    /// @param swappedResult the result after the swap
    public static MistakeException createMismatchError(
            Class<?> asymmetricClass,
            String problemDescription,
            String swapDescription,
            String originalResult,
            String swappedResult) {
        return new Mistake(
                        Mistake.Kind.NOT_SYMMETRIC,
                        Mistake.Site.of(asymmetricClass),
                        "%s when %s are swapped\n%s"
                                .formatted(
                                        problemDescription,
                                        swapDescription,
                                        describeResults(originalResult, swappedResult)),
                        "The model may order these hosts or values, use a host's"
                                + " index or neighbour, or single one out. Treat them all"
                                + " alike, or remove the symmetry declaration.")
                .asException();
    }

    /// Shows both results, without the long record components that have one value throughout.
    private static String describeResults(String originalResult, String swappedResult) {
        var text = "  original: %s\n  swapped:  %s".formatted(originalResult, swappedResult);
        var seenNames = new HashSet<String>();
        for (var match : COMPOUND_COMPONENT.matcher(originalResult).results().toList()) {
            var name = match.group(1);
            var component =
                    originalResult.substring(
                            match.start(), endOfBrackets(originalResult, match.end()));
            if (seenNames.add(name)
                    && component.length() > MAX_UNCHANGED_COMPONENT_LENGTH
                    && swappedResult.contains(component)
                    && !text.replace(component, "").contains(name)) {
                text = text.replace(component, name + "…");
            }
        }
        return text;
    }

    /// Returns the index after the bracket that closes the one before `contentStart`.
    private static int endOfBrackets(String text, int contentStart) {
        int index = contentStart;
        for (int depth = 1; depth > 0 && index < text.length(); index++) {
            depth +=
                    switch (text.charAt(index)) {
                        case '[', '{' -> 1;
                        case ']', '}' -> -1;
                        default -> 0;
                    };
        }
        return index;
    }
}
