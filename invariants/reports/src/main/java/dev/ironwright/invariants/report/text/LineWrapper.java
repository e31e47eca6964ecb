package dev.ironwright.invariants.report.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Wraps terminal text at 100 columns, between list items if possible and otherwise between
/// words.
public final class LineWrapper {

    public static final int WIDTH = 100;

    private static final Pattern COLOUR_CODE = Pattern.compile("\033\\[[0-9;]*m");

    private LineWrapper() {}

    /// An unbreakable piece of text, with the separator that precedes it within a line.
    private record Piece(String joiner, String text) {}

    /// Joins the parts after `prefix`, aligning continuation lines with the first part.
    public static List<String> fold(String prefix, String separator, List<String> parts) {
        return fold(prefix, " ".repeat(visible(prefix)), separator, parts);
    }

    /// A sentence or paragraph; later lines are indented.
    public static List<String> fold(String text, String indent) {
        return fold("", indent, "", List.of(text));
    }

    private static List<String> fold(
            String prefix, String indent, String separator, List<String> parts) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder(prefix);
        var hasContent = false;
        for (var piece : pieces(separator, parts, WIDTH - indent.length())) {
            var overflows = visible(line) + piece.joiner().length() + visible(piece.text()) > WIDTH;
            if (hasContent && overflows) {
                lines.add((line + piece.joiner()).stripTrailing());
                line = new StringBuilder(indent).append(piece.text());
            } else {
                line.append(hasContent ? piece.joiner() : "").append(piece.text());
            }
            hasContent = true;
        }
        lines.add(line.toString().stripTrailing());
        return lines;
    }

    private static List<Piece> pieces(String separator, List<String> parts, int maxWidth) {
        var pieces = new ArrayList<Piece>();
        for (var part : parts) {
            if (visible(part) <= maxWidth) {
                pieces.add(new Piece(separator, part));
            } else {
                var joiner = separator;
                for (var word : part.split(" ", -1)) {
                    pieces.add(new Piece(joiner, word));
                    joiner = " ";
                }
            }
        }
        return pieces;
    }

    /// Returns the length of the text without its colour codes.
    public static int visible(CharSequence text) {
        return COLOUR_CODE.matcher(text).replaceAll("").length();
    }

    /// Pads the text with trailing spaces.
    public static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - visible(text)));
    }
}
