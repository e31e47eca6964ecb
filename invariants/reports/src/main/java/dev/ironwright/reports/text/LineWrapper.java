package dev.ironwright.reports.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Wraps terminal text at 100 columns, between list items if possible and otherwise between
/// words.
public final class LineWrapper {

    public static final int MAX_LINE_WIDTH = 100;

    private static final Pattern COLOUR_CODE_PATTERN = Pattern.compile("\033\\[[0-9;]*m");

    private LineWrapper() {}

    /// An unbreakable piece of text, with the separator that precedes it within a line.
    private record UnbreakableText(String precedingSeparator, String text) {}

    /// Joins the parts after `prefix`, aligning continuation lines with the first part.
    public static List<String> wrap(String prefix, String separator, List<String> textItems) {
        return wrap(prefix, " ".repeat(visibleLength(prefix)), separator, textItems);
    }

    /// A sentence or paragraph; later lines are indented.
    public static List<String> wrap(String text, String indent) {
        return wrap("", indent, "", List.of(text));
    }

    static List<String> wrap(
            String prefix, String indent, String separator, List<String> textItems) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder(prefix);
        var lineHasContent = false;
        for (var segment :
                splitIntoSegments(separator, textItems, MAX_LINE_WIDTH - indent.length())) {
            var overflowsLine =
                    visibleLength(line)
                                    + segment.precedingSeparator().length()
                                    + visibleLength(segment.text())
                            > MAX_LINE_WIDTH;
            if (lineHasContent && overflowsLine) {
                lines.add((line + segment.precedingSeparator()).stripTrailing());
                line = new StringBuilder(indent).append(segment.text());
            } else {
                line.append(lineHasContent ? segment.precedingSeparator() : "")
                        .append(segment.text());
            }
            lineHasContent = true;
        }
        lines.add(line.toString().stripTrailing());
        return lines;
    }

    private static List<UnbreakableText> splitIntoSegments(
            String separator, List<String> textItems, int maxWidth) {
        var segments = new ArrayList<UnbreakableText>();
        for (var textItem : textItems) {
            if (visibleLength(textItem) <= maxWidth) {
                segments.add(new UnbreakableText(separator, textItem));
            } else {
                var precedingSeparator = separator;
                for (var word : textItem.split(" ", -1)) {
                    segments.add(new UnbreakableText(precedingSeparator, word));
                    precedingSeparator = " ";
                }
            }
        }
        return segments;
    }

    /// Returns the length of the text without its colour codes.
    public static int visibleLength(CharSequence text) {
        return COLOUR_CODE_PATTERN.matcher(text).replaceAll("").length();
    }

    /// Pads the text with trailing spaces.
    public static String padRight(String text, int width) {
        return text + " ".repeat(Math.max(0, width - visibleLength(text)));
    }
}
