package dev.ironwright.protocols.generator.internal.merge;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The comments that record a file's merge conflicts until the user deletes them. The next export
/// cannot detect these conflicts again, because its manifest describes the current code.
final class ConflictComments {

    private static final String PREFIX = "// Upgrade conflict in ";
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\h*" + PREFIX + "([^\\s:]+):");

    private ConflictComments() {}

    /// Returns the text with a comment at its start for each declaration that has none yet.
    static String addTo(String text, Set<String> declarationNames) {
        var recordedNames = namesIn(text);
        return declarationNames.stream()
                .filter(name -> !recordedNames.contains(name))
                .map(name ->
                        PREFIX + name + ": merge it with a new export, then delete this comment.\n")
                .collect(Collectors.joining("", "", text));
    }

    /// Returns the qualified names of the declarations whose conflicts the text records.
    static List<String> namesIn(String text) {
        return COMMENT.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
