package dev.ironwright.workbench.code;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.regex.Pattern;

/// The innermost bracket that is still open at the end of some Java code. It determines the
/// indentation of the next line.
final class OpenBlock {

    static final String INDENT_UNIT = "    ";
    private static final String CONTINUATION = INDENT_UNIT.repeat(2);
    private static final Pattern ANNOTATIONS =
            Pattern.compile("(?:@[\\w.]++(?:\\([^()]*+\\))?\\s*+)++");
    private static final Pattern EXPRESSION_BLOCK = Pattern.compile("->\\s*$|\\b(?:switch|new)\\b");

    private final String text;
    private final String maskedText;
    private final int bracketOffset;
    private final String closingIndent;

    /// The indentation of the first indented line that starts in this block.
    private Optional<String> contentIndent = Optional.empty();

    /// The offset of the unfinished statement, or -1.
    private int statementStart = -1;

    private OpenBlock(String text, String maskedText, int bracketOffset, String closingIndent) {
        this.text = text;
        this.maskedText = maskedText;
        this.bracketOffset = bracketOffset;
        this.closingIndent = closingIndent;
    }

    static OpenBlock atEndOf(String text) {
        var maskedText = JavaTokens.maskCommentsAndStrings(text);
        var enclosingBlocks = new ArrayDeque<OpenBlock>();
        var block = new OpenBlock(text, maskedText, -1, "");
        block.contentIndent = Optional.of("");
        for (int offset = 0; offset < text.length(); offset++) {
            char character = maskedText.charAt(offset);
            if (Character.isWhitespace(character)) {
                continue;
            }
            block.addCodeAt(offset);
            switch (character) {
                case '{', '(', '[' -> {
                    enclosingBlocks.push(block);
                    block = block.openAt(offset);
                }
                case ')', ']' -> block = block.holdsStatements() ? block : enclosingBlocks.pop();
                case '}' -> {
                    // A forgotten parenthesis must not shift the rest of the file.
                    while (!block.holdsStatements()) {
                        block = enclosingBlocks.pop();
                    }
                    block = enclosingBlocks.isEmpty() ? block : enclosingBlocks.pop();
                    block.statementStart = -1;
                }
                case ';' -> block.statementStart = -1;
                default -> {}
            }
        }
        return block;
    }

    private void addCodeAt(int offset) {
        boolean startsStatement = statementStart < 0;
        if (startsStatement) {
            statementStart = offset;
        }
        // A line that has lost its indentation is no example for the following ones.
        boolean isUnindented =
                bracketOffset >= 0 && contentIndent.filter(closingIndent::startsWith).isPresent();
        if ((contentIndent.isEmpty() || (startsStatement && isUnindented))
                && lineStart(text, offset) > bracketOffset) {
            contentIndent = Optional.of(indentAt(text, offset));
        }
    }

    private OpenBlock openAt(int offset) {
        boolean alignsWithStatement =
                maskedText.charAt(offset) == '{'
                        && holdsStatements()
                        && !EXPRESSION_BLOCK
                                .matcher(maskedText.substring(lineStart(text, offset), offset))
                                .find();
        return new OpenBlock(
                text,
                maskedText,
                offset,
                indentAt(text, alignsWithStatement ? statementStart : offset));
    }

    /// The offset of the bracket, or -1 at the top level.
    int bracketOffset() {
        return bracketOffset;
    }

    boolean holdsStatements() {
        return bracketOffset < 0 || maskedText.charAt(bracketOffset) == '{';
    }

    /// Returns true if a statement or a member may start here, possibly after annotations.
    boolean isBetweenStatements() {
        return holdsStatements()
                && (statementStart < 0
                        || ANNOTATIONS.matcher(maskedText.substring(statementStart)).matches());
    }

    /// The indentation of a line that starts with the closing bracket.
    String closingIndent() {
        return closingIndent;
    }

    /// The indentation of any other line.
    String nextLineIndent() {
        if (JavaTokens.endsInCommentOrString(text + "\n")) {
            return indentAt(text, text.length());
        }
        if (!holdsStatements()) {
            return contentIndent.orElse(closingIndent + CONTINUATION);
        }
        if (isBetweenStatements()) {
            return contentIndent.orElse(closingIndent + INDENT_UNIT);
        }
        var code = maskedText.stripTrailing();
        return code.endsWith(",")
                ? indentAt(text, code.length())
                : indentAt(text, statementStart)
                        + (code.endsWith(":") ? INDENT_UNIT : CONTINUATION);
    }

    static int lineStart(String text, int offset) {
        return text.lastIndexOf('\n', offset - 1) + 1;
    }

    static int lineEnd(String text, int offset) {
        int lineBreak = text.indexOf('\n', offset);
        return lineBreak < 0 ? text.length() : lineBreak;
    }

    /// Returns the leading white space of the line that contains an offset.
    static String indentAt(String text, int offset) {
        var line = text.substring(lineStart(text, offset), lineEnd(text, offset));
        return line.substring(0, line.length() - line.stripLeading().length());
    }
}
