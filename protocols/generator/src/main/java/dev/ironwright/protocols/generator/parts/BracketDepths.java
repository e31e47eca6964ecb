package dev.ironwright.protocols.generator.parts;

import java.util.ArrayList;
import java.util.List;

/// The bracket nesting depth of each character in a line of Java, used to find line breaks.
/// String literals count as deeply nested, so they are never split.
final class BracketDepths {

    private static final int IN_STRING = 1000;

    private final int[] depths;

    private BracketDepths(int[] depths) {
        this.depths = depths;
    }

    static BracketDepths of(String text) {
        var depths = new int[text.length()];
        int depth = 0;
        char quote = 0;
        boolean isEscaped = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                depths[i] = IN_STRING;
                if (c == quote && !isEscaped) {
                    quote = 0;
                }
                isEscaped = c == '\\' && !isEscaped;
                continue;
            }
            if (c == '"' || c == '\'') {
                quote = c;
            }
            depth -= ")]}".indexOf(c) >= 0 ? 1 : 0;
            depths[i] = quote == 0 ? depth : IN_STRING;
            depth += "([{".indexOf(c) >= 0 && i < text.length() - 1 ? 1 : 0;
        }
        return new BracketDepths(depths);
    }

    int at(int index) {
        return depths[index];
    }

    /// Returns the index of the first top-level `{` at or after `from`, or -1.
    int openingBrace(String text, int from) {
        for (int i = text.indexOf('{', from); i >= 0; i = text.indexOf('{', i + 1)) {
            if (depths[i] <= 0) {
                return i;
            }
        }
        return -1;
    }

    /// Returns the index of the matching `}`, or -1 if it is on another line.
    int closingBrace(String text, int openingIndex) {
        for (int i = text.indexOf('}', openingIndex); i >= 0; i = text.indexOf('}', i + 1)) {
            if (depths[i] == depths[openingIndex]) {
                return i;
            }
        }
        return -1;
    }

    /// Splits the text after each top-level occurrence of the separator.
    List<String> splitAfter(String text, String separator) {
        var pieces = new ArrayList<String>();
        int start = 0;
        for (int i = text.indexOf(separator); i >= 0; i = text.indexOf(separator, i + 1)) {
            if (depths[i] <= 0 && !isInTypeArguments(text, start, i)) {
                pieces.add(text.substring(start, i + separator.length()).strip());
                start = i + separator.length();
            }
        }
        pieces.add(text.substring(start).strip());
        return pieces;
    }

    /// Returns whether the index `to` is inside type arguments, as the comma in `Map<String,
    /// Integer>` is.
    private static boolean isInTypeArguments(String text, int from, int to) {
        var piece = text.substring(from, to);
        return piece.chars().filter(c -> c == '<').count()
                > piece.replace("->", "").chars().filter(c -> c == '>').count();
    }

    /// Splits the text before each top-level occurrence of one of the operators.
    List<String> splitBefore(String text, List<String> operators) {
        var pieces = new ArrayList<String>();
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            int index = i;
            if (depths[i] == 0 && operators.stream().anyMatch(o -> text.startsWith(o, index))) {
                pieces.add(text.substring(start, i).strip());
                start = i + 1;
            }
        }
        pieces.add(text.substring(start).strip());
        return pieces;
    }

    /// Splits a chain of method calls before each top-level `.name(`.
    List<String> splitCallChain(String text) {
        var pieces = new ArrayList<String>();
        int start = 0;
        for (int i = 1; i < text.length() - 1; i++) {
            var call = text.substring(i).matches("(?s)\\.\\w+\\(.*");
            if (depths[i] == 0 && call && (i > start + 8 || text.charAt(i - 1) == ')')) {
                pieces.add(text.substring(start, i));
                start = i;
            }
        }
        pieces.add(text.substring(start));
        return pieces;
    }

    /// Returns the index of the `(` of the last non-empty top-level argument list, or -1.
    int lastArgumentList(String text) {
        for (int i = text.length() - 1; i >= 0; i--) {
            if (text.charAt(i) == '(' && depths[i] == 0 && !text.startsWith("()", i)) {
                return i;
            }
        }
        return -1;
    }
}
