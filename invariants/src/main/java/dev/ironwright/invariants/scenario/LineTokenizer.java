package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.internal.input.InputText;

import java.util.regex.Pattern;

/// A tokenizer for one line of a scenario file.
final class LineTokenizer {

    private static final Pattern WHITESPACE_PATTERN = Pattern.compile("\\s*");

    /// Possessive, so that a long word does not overflow the stack.
    private static final Pattern WORD_PATTERN =
            Pattern.compile("(?:[\\p{L}\\p{N}_.+#]++|-(?!>))++");

    private static final Pattern INDEX_PATTERN = Pattern.compile("\\[[^\\]]*\\]");

    private final String fileName;
    private final int lineNumber;
    private final String lineText;
    private int position;

    LineTokenizer(String fileName, int lineNumber, String lineText) {
        this.fileName = fileName;
        this.lineNumber = lineNumber;
        this.lineText = lineText;
    }

    int lineNumber() {
        return lineNumber;
    }

    /// Consumes the rest of the line, and returns it without surrounding spaces.
    String takeRestOfLine() {
        var restOfLine = lineText.substring(position).strip();
        position = lineText.length();
        return restOfLine;
    }

    boolean atEnd() {
        skipSpaces();
        return position == lineText.length();
    }

    private void skipSpaces() {
        var spaceMatcher = WHITESPACE_PATTERN.matcher(lineText).region(position, lineText.length());
        position = spaceMatcher.lookingAt() ? spaceMatcher.end() : position;
    }

    /// Consumes the symbol and returns true if it comes next.
    boolean tryConsume(String symbol) {
        skipSpaces();
        if (!lineText.startsWith(symbol, position)) {
            return false;
        }
        position += symbol.length();
        return true;
    }

    /// Consumes the words and returns true if they come next as whole words.
    boolean tryConsumeWord(String word) {
        skipSpaces();
        int wordEnd = position + word.length();
        boolean isWholeWord =
                lineText.startsWith(word, position)
                        && !WORD_PATTERN
                                .matcher(lineText)
                                .region(wordEnd, lineText.length())
                                .lookingAt();
        position = isWholeWord ? wordEnd : position;
        return isWholeWord;
    }

    boolean nextIsUpperCase() {
        skipSpaces();
        return position < lineText.length() && Character.isUpperCase(lineText.charAt(position));
    }

    boolean nextIsNumber() {
        skipSpaces();
        return position < lineText.length() && Character.isDigit(lineText.charAt(position));
    }

    boolean nextIsWord() {
        skipSpaces();
        return WORD_PATTERN.matcher(lineText).region(position, lineText.length()).lookingAt();
    }

    /// Returns whether the symbol comes next, without consuming it.
    boolean nextIsSymbol(String symbol) {
        skipSpaces();
        return lineText.startsWith(symbol, position);
    }

    /// Consumes a word or a quoted string.
    String readWord(String expectedDescription) {
        skipSpaces();
        var quotedMatcher =
                QuotedText.QUOTED_STRING_PATTERN
                        .matcher(lineText)
                        .region(position, lineText.length());
        if (quotedMatcher.lookingAt()) {
            position = quotedMatcher.end();
            return QuotedText.unescape(quotedMatcher.group(1));
        }
        var wordMatcher = WORD_PATTERN.matcher(lineText).region(position, lineText.length());
        if (!wordMatcher.lookingAt()) {
            throw unexpectedTextError(expectedDescription);
        }
        position = wordMatcher.end();
        return wordMatcher.group();
    }

    /// Consumes a path, such as `replica0.log[2].value`.
    String readPath(String expectedDescription) {
        var path = new StringBuilder(readWord(expectedDescription));
        while (position < lineText.length()
                && (lineText.charAt(position) == '[' || lineText.charAt(position) == '.')) {
            var indexMatcher = INDEX_PATTERN.matcher(lineText).region(position, lineText.length());
            if (indexMatcher.lookingAt()) {
                path.append(indexMatcher.group());
                position = indexMatcher.end();
            } else if (lineText.charAt(position) == '.') {
                path.append(readWord("a field"));
            } else {
                throw syntaxError("expected ] to close the index, but found " + remainingText());
            }
        }
        return path.toString();
    }

    void expectSymbol(String symbol) {
        if (!tryConsume(symbol)) {
            throw unexpectedTextError(symbol);
        }
    }

    /// Throws a syntax error unless the rest of the line is blank.
    void expectEnd(String syntaxHint) {
        if (!atEnd()) {
            throw syntaxError(
                    "unexpected text `%s` at the end of the line; %s"
                            .formatted(remainingText(), syntaxHint));
        }
    }

    ScenarioSyntaxException unexpectedTextError(String expectedDescription) {
        return syntaxError(
                "expected %s, but found %s".formatted(expectedDescription, remainingText()));
    }

    private String remainingText() {
        var restOfLine = lineText.substring(position).strip();
        return restOfLine.isEmpty() ? "the end of the line" : InputText.excerpt(restOfLine);
    }

    ScenarioSyntaxException syntaxError(String message) {
        return new ScenarioSyntaxException(fileName, lineNumber, message);
    }
}
