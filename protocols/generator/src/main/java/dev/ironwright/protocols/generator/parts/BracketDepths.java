package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

import java.util.ArrayList;
import java.util.List;

/// The bracket nesting depth of each character in a line of Java, used to find line breaks.
/// Comments and literals are masked, so they are never split.
final class BracketDepths {

    private final String source;

    /// The source with its comments and literals masked.
    private final String text;

    private final int[] depthByIndex;

    private BracketDepths(String source) {
        this.source = source;
        this.text = Tokens.masked(source);
        this.depthByIndex = new int[text.length()];
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            depth -= ")]}".indexOf(c) >= 0 ? 1 : 0;
            depthByIndex[i] = depth;
            depth += "([{".indexOf(c) >= 0 ? 1 : 0;
        }
    }

    static BracketDepths of(String source) {
        return new BracketDepths(source);
    }

    /// Returns the line with its comments and literals masked.
    String maskedText() {
        return text;
    }

    int depthAt(int index) {
        return depthByIndex[index];
    }

    /// Returns the index of the first top-level `{` at or after `from`, or -1.
    int openingBrace(int from) {
        for (int i = text.indexOf('{', from); i >= 0; i = text.indexOf('{', i + 1)) {
            if (depthByIndex[i] <= 0) {
                return i;
            }
        }
        return -1;
    }

    /// Returns the index of the matching `}`, or -1 if it is on another line.
    int closingBrace(int openingIndex) {
        for (int i = text.indexOf('}', openingIndex); i >= 0; i = text.indexOf('}', i + 1)) {
            if (depthByIndex[i] == depthByIndex[openingIndex]) {
                return i;
            }
        }
        return -1;
    }

    /// Splits the text after each top-level occurrence of the separator.
    List<String> splitAfter(String separator) {
        var pieces = new ArrayList<String>();
        int start = 0;
        for (int i = text.indexOf(separator); i >= 0; i = text.indexOf(separator, i + 1)) {
            if (depthByIndex[i] <= 0 && !isInTypeArguments(text, start, i)) {
                pieces.add(source.substring(start, i + separator.length()).strip());
                start = i + separator.length();
            }
        }
        pieces.add(source.substring(start).strip());
        return pieces;
    }

    /// Returns whether `toIndex` is inside type arguments, like the comma in `Map<String,
    /// Integer>`. Only the angle brackets from `fromIndex` onwards are counted.
    private static boolean isInTypeArguments(String text, int fromIndex, int toIndex) {
        var precedingText = text.substring(fromIndex, toIndex);
        return precedingText.chars().filter(c -> c == '<').count()
                > precedingText.replace("->", "").chars().filter(c -> c == '>').count();
    }

    /// Splits the text before each top-level occurrence of one of the operators.
    List<String> splitBefore(List<String> operators) {
        var pieces = new ArrayList<String>();
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            int index = i;
            if (depthByIndex[i] == 0
                    && operators.stream().anyMatch(o -> text.startsWith(o, index))) {
                pieces.add(source.substring(start, i).strip());
                start = i + 1;
            }
        }
        pieces.add(source.substring(start).strip());
        return pieces;
    }

    /// Splits a chain of method calls before each top-level `.name(`.
    List<String> splitCallChain() {
        var pieces = new ArrayList<String>();
        int start = 0;
        for (int i = 1; i < text.length() - 1; i++) {
            var call = text.substring(i).matches("(?s)\\.\\w+\\(.*");
            if (depthByIndex[i] == 0 && call && (i > start + 8 || text.charAt(i - 1) == ')')) {
                pieces.add(source.substring(start, i));
                start = i;
            }
        }
        pieces.add(source.substring(start));
        return pieces;
    }

    /// Returns the index of the `(` of the last non-empty top-level argument list, or -1.
    int lastArgumentList() {
        for (int i = text.length() - 1; i >= 0; i--) {
            if (text.charAt(i) == '(' && depthByIndex[i] == 0 && !text.startsWith("()", i)) {
                return i;
            }
        }
        return -1;
    }
}
