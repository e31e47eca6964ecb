package dev.ironwright.protocols.generator.parts;

import java.util.ArrayList;
import java.util.List;

/// The bracket nesting depth of each character in a line of Java, used to find line breaks.
/// String literals count as deeply nested, so they are never split.
final class BracketDepths {

    private static final int STRING_LITERAL_DEPTH = 1000;

    private final int[] depthByIndex;

    private BracketDepths(int[] depthByIndex) {
        this.depthByIndex = depthByIndex;
    }

    static BracketDepths of(String text) {
        var depthByIndex = new int[text.length()];
        int depth = 0;
        char openQuote = 0;
        boolean isEscaped = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (openQuote != 0) {
                depthByIndex[i] = STRING_LITERAL_DEPTH;
                if (c == openQuote && !isEscaped) {
                    openQuote = 0;
                }
                isEscaped = c == '\\' && !isEscaped;
                continue;
            }
            if (c == '"' || c == '\'') {
                openQuote = c;
            }
            depth -= ")]}".indexOf(c) >= 0 ? 1 : 0;
            depthByIndex[i] = openQuote == 0 ? depth : STRING_LITERAL_DEPTH;
            depth += "([{".indexOf(c) >= 0 && i < text.length() - 1 ? 1 : 0;
        }
        return new BracketDepths(depthByIndex);
    }

    int depthAt(int index) {
        return depthByIndex[index];
    }

    /// Returns the index of the first top-level `{` at or after `fromIndex`, or -1.
    int indexOfOpeningBrace(String text, int fromIndex) {
        for (int i = text.indexOf('{', fromIndex); i >= 0; i = text.indexOf('{', i + 1)) {
            if (depthByIndex[i] <= 0) {
                return i;
            }
        }
        return -1;
    }

    /// Returns the index of the matching `}`, or -1 if it is on another line.
    int indexOfClosingBrace(String text, int openingIndex) {
        for (int i = text.indexOf('}', openingIndex); i >= 0; i = text.indexOf('}', i + 1)) {
            if (depthByIndex[i] == depthByIndex[openingIndex]) {
                return i;
            }
        }
        return -1;
    }

    /// Splits the text after each top-level occurrence of the separator.
    List<String> splitAfter(String text, String separator) {
        var segments = new ArrayList<String>();
        int segmentStart = 0;
        for (int i = text.indexOf(separator); i >= 0; i = text.indexOf(separator, i + 1)) {
            if (depthByIndex[i] <= 0 && !isInTypeArguments(text, segmentStart, i)) {
                segments.add(text.substring(segmentStart, i + separator.length()).strip());
                segmentStart = i + separator.length();
            }
        }
        segments.add(text.substring(segmentStart).strip());
        return segments;
    }

    /// Returns whether the index `toIndex` is inside type arguments, as the comma in `Map<String,
    /// Integer>` is.
    private static boolean isInTypeArguments(String text, int fromIndex, int toIndex) {
        var precedingText = text.substring(fromIndex, toIndex);
        return precedingText.chars().filter(c -> c == '<').count()
                > precedingText.replace("->", "").chars().filter(c -> c == '>').count();
    }

    /// Splits the text before each top-level occurrence of one of the operators.
    List<String> splitBefore(String text, List<String> operators) {
        var segments = new ArrayList<String>();
        int segmentStart = 0;
        for (int i = 0; i < text.length(); i++) {
            int index = i;
            if (depthByIndex[i] == 0
                    && operators.stream().anyMatch(operator -> text.startsWith(operator, index))) {
                segments.add(text.substring(segmentStart, i).strip());
                segmentStart = i + 1;
            }
        }
        segments.add(text.substring(segmentStart).strip());
        return segments;
    }

    /// Splits a chain of method calls before each top-level `.name(`.
    List<String> splitCallChain(String text) {
        var segments = new ArrayList<String>();
        int segmentStart = 0;
        for (int i = 1; i < text.length() - 1; i++) {
            var startsMethodCall = text.substring(i).matches("(?s)\\.\\w+\\(.*");
            if (depthByIndex[i] == 0
                    && startsMethodCall
                    && (i > segmentStart + 8 || text.charAt(i - 1) == ')')) {
                segments.add(text.substring(segmentStart, i));
                segmentStart = i;
            }
        }
        segments.add(text.substring(segmentStart));
        return segments;
    }

    /// Returns the index of the `(` of the last non-empty top-level argument list, or -1.
    int indexOfLastArgumentList(String text) {
        for (int i = text.length() - 1; i >= 0; i--) {
            if (text.charAt(i) == '(' && depthByIndex[i] == 0 && !text.startsWith("()", i)) {
                return i;
            }
        }
        return -1;
    }
}
