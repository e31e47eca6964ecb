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

    /// The line on which the comment above line `declarationLine` begins; `declarationLine` when
    /// there is none.
    ///
    /// @param declarationLine the first line of the declaration with its annotations, from 1
    static int commentStartLine(List<String> lines, int declarationLine) {
        var startLine = declarationLine;
        while (startLine > 1 && lines.get(startLine - 2).strip().startsWith("///")) {
            startLine--;
        }
        if (startLine == declarationLine
                && startLine > 1
                && lines.get(startLine - 2).strip().endsWith("*/")) {
            var openingLine = startLine - 1;
            while (openingLine > 1 && !lines.get(openingLine - 1).contains("/*")) {
                openingLine--;
            }
            return lines.get(openingLine - 1).strip().startsWith("/**")
                    ? openingLine
                    : declarationLine;
        }
        return startLine;
    }

    /// The text of the comment above line `declarationLine`, without what marks it as a comment.
    static Optional<String> commentTextAbove(List<String> lines, int declarationLine) {
        var commentLines =
                lines.subList(commentStartLine(lines, declarationLine) - 1, declarationLine - 1);
        var text =
                commentLines.stream()
                        .map(DocComment::stripMarkers)
                        .collect(Collectors.joining("\n"));
        return commentLines.isEmpty() ? Optional.empty() : Optional.of(text.strip());
    }

    private static String stripMarkers(String line) {
        return line.strip()
                .replaceFirst("^(///|/\\*\\*+|\\*(?!/))? ?", "")
                .replaceFirst(" *\\*+/$", "");
    }

    /// The first sentence of a comment, on one line.
    public static String firstSentence(String text) {
        var paragraphLines = new ArrayList<String>();
        for (var line : text.lines().toList()) {
            if (line.isBlank() || line.startsWith("@")) {
                break;
            }
            paragraphLines.add(line.strip());
        }
        var paragraphText = String.join(" ", paragraphLines);
        var sentenceEndMatcher = SENTENCE_END.matcher(paragraphText);
        return sentenceEndMatcher.find()
                ? paragraphText.substring(0, sentenceEndMatcher.start() + 1)
                : paragraphText;
    }

    /// The comment of the top-level class with this name, found without parsing the text.
    public static Optional<String> classDocText(List<String> lines, String simpleName) {
        var declarationRegex = "(\\w+ +)*class +" + simpleName + "\\b.*";
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches(declarationRegex)) {
                return commentTextAbove(lines, firstLineWithAnnotations(lines, i + 1));
            }
        }
        return Optional.empty();
    }

    private static int firstLineWithAnnotations(List<String> lines, int declarationLine) {
        var firstAnnotationLine = declarationLine;
        while (firstAnnotationLine > 1 && lines.get(firstAnnotationLine - 2).startsWith("@")) {
            firstAnnotationLine--;
        }
        return firstAnnotationLine;
    }
}
