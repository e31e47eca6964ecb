package dev.ironwright.protocols.loader.internal.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Extracts the doc comment (`///` or `/** … */`) above a declaration, without parsing the
/// file.
public final class DocComment {

    /// Matches the end of a sentence. A period before a lowercase letter ends an abbreviation.
    private static final Pattern SENTENCE_END = Pattern.compile("[.!?] +(?![a-z])");

    private DocComment() {}

    /// The line on which the comment above line `declarationLine` begins; `declarationLine` when there is none.
    ///
    /// @param declarationLine the first line of the declaration with its annotations, from 1
    static int firstLine(List<String> lines, int declarationLine) {
        var commentStart = declarationLine;
        while (commentStart > 1 && lines.get(commentStart - 2).strip().startsWith("///")) {
            commentStart--;
        }
        if (commentStart == declarationLine
                && commentStart > 1
                && lines.get(commentStart - 2).strip().endsWith("*/")) {
            var openingLine = commentStart - 1;
            while (openingLine > 1 && !lines.get(openingLine - 1).contains("/*")) {
                openingLine--;
            }
            return lines.get(openingLine - 1).strip().startsWith("/**")
                    ? openingLine
                    : declarationLine;
        }
        return commentStart;
    }

    /// The text of the comment above line `declarationLine`, without what marks it as a comment.
    static Optional<String> textAbove(List<String> lines, int declarationLine) {
        var comment = lines.subList(firstLine(lines, declarationLine) - 1, declarationLine - 1);
        var text = comment.stream().map(DocComment::stripMarkers).collect(Collectors.joining("\n"));
        return comment.isEmpty() ? Optional.empty() : Optional.of(text.strip());
    }

    private static String stripMarkers(String line) {
        return line.strip()
                .replaceFirst("^(///|/\\*\\*+|\\*(?!/))? ?", "")
                .replaceFirst(" *\\*+/$", "");
    }

    /// The first sentence of a comment, on one line.
    public static String firstSentence(String text) {
        var paragraph = new ArrayList<String>();
        for (var line : text.lines().toList()) {
            if (line.isBlank() || line.startsWith("@")) {
                break;
            }
            paragraph.add(line.strip());
        }
        var paragraphText = String.join(" ", paragraph);
        var end = SENTENCE_END.matcher(paragraphText);
        return end.find() ? paragraphText.substring(0, end.start() + 1) : paragraphText;
    }

    /// The comment of the top-level class with this name, found without parsing the text.
    public static Optional<String> ofClass(List<String> lines, String simpleName) {
        var declaration = "(\\w+ +)*class +" + simpleName + "\\b.*";
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches(declaration)) {
                return textAbove(lines, aboveAnnotations(lines, i + 1));
            }
        }
        return Optional.empty();
    }

    private static int aboveAnnotations(List<String> lines, int declarationLine) {
        var commentStart = declarationLine;
        while (commentStart > 1 && lines.get(commentStart - 2).startsWith("@")) {
            commentStart--;
        }
        return commentStart;
    }
}
