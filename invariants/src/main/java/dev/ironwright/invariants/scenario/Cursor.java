package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.internal.input.InputText;

import java.util.regex.Pattern;

/// A tokenizer for one line of a scenario file.
final class Cursor {

    private static final Pattern SPACE = Pattern.compile("\\s*");

    /// Possessive, so that a long word does not overflow the stack.
    private static final Pattern WORD = Pattern.compile("(?:[\\p{L}\\p{N}_.+#]++|-(?!>))++");

    private static final Pattern INDEX = Pattern.compile("\\[[^\\]]*\\]");

    private final String file;
    private final int line;
    private final String text;
    private int position;

    Cursor(String file, int line, String text) {
        this.file = file;
        this.line = line;
        this.text = text;
    }

    int line() {
        return line;
    }

    /// Consumes the rest of the line, and returns it without surrounding spaces.
    String rest() {
        var rest = text.substring(position).strip();
        position = text.length();
        return rest;
    }

    boolean atEnd() {
        skipSpaces();
        return position == text.length();
    }

    private void skipSpaces() {
        var spaces = SPACE.matcher(text).region(position, text.length());
        position = spaces.lookingAt() ? spaces.end() : position;
    }

    /// Consumes the symbol and returns true if it comes next.
    boolean take(String symbol) {
        skipSpaces();
        if (!text.startsWith(symbol, position)) {
            return false;
        }
        position += symbol.length();
        return true;
    }

    /// Consumes the words and returns true if they come next as whole words.
    boolean takeWord(String word) {
        skipSpaces();
        int end = position + word.length();
        boolean isWholeWord =
                text.startsWith(word, position)
                        && !WORD.matcher(text).region(end, text.length()).lookingAt();
        position = isWholeWord ? end : position;
        return isWholeWord;
    }

    boolean nextIsUpperCase() {
        skipSpaces();
        return position < text.length() && Character.isUpperCase(text.charAt(position));
    }

    boolean nextIsNumber() {
        skipSpaces();
        return position < text.length() && Character.isDigit(text.charAt(position));
    }

    boolean nextIsWord() {
        skipSpaces();
        return WORD.matcher(text).region(position, text.length()).lookingAt();
    }

    /// Returns whether the symbol comes next, without consuming it.
    boolean nextIs(String symbol) {
        skipSpaces();
        return text.startsWith(symbol, position);
    }

    /// Consumes a word or a quoted string.
    String word(String expectedDescription) {
        skipSpaces();
        var quoted = QuotedText.PATTERN.matcher(text).region(position, text.length());
        if (quoted.lookingAt()) {
            position = quoted.end();
            return QuotedText.unescape(quoted.group(1));
        }
        var word = WORD.matcher(text).region(position, text.length());
        if (!word.lookingAt()) {
            throw unexpected(expectedDescription);
        }
        position = word.end();
        return word.group();
    }

    /// Consumes a path, such as `replica0.log[2].value`.
    String path(String expectedDescription) {
        var path = new StringBuilder(word(expectedDescription));
        while (position < text.length()
                && (text.charAt(position) == '[' || text.charAt(position) == '.')) {
            var index = INDEX.matcher(text).region(position, text.length());
            if (index.lookingAt()) {
                path.append(index.group());
                position = index.end();
            } else if (text.charAt(position) == '.') {
                path.append(word("a field"));
            } else {
                throw syntaxError("expected ] to close the index, but found " + remainingText());
            }
        }
        return path.toString();
    }

    void expect(String symbol) {
        if (!take(symbol)) {
            throw unexpected(symbol);
        }
    }

    /// Throws a syntax error unless the rest of the line is blank.
    void expectEnd(String hint) {
        if (!atEnd()) {
            throw syntaxError(
                    "unexpected text `%s` at the end of the line; %s"
                            .formatted(remainingText(), hint));
        }
    }

    ScenarioException unexpected(String expected) {
        return syntaxError("expected %s, but found %s".formatted(expected, remainingText()));
    }

    private String remainingText() {
        var rest = text.substring(position).strip();
        return rest.isEmpty() ? "the end of the line" : InputText.excerpt(rest);
    }

    ScenarioException syntaxError(String message) {
        return new ScenarioException(file, line, message);
    }
}
