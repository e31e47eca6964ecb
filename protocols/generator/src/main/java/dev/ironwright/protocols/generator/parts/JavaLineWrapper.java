package dev.ironwright.protocols.generator.parts;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

import java.util.ArrayList;
import java.util.List;

/// Wraps generated Java lines that exceed 100 columns.
final class JavaLineWrapper {

    private static final int MAX_LINE_WIDTH = 100;
    private static final int CONTINUATION_INDENT = 8;

    private JavaLineWrapper() {}

    static String wrapLines(String javaSource) {
        var comments = multiLineComments(javaSource);
        var lines = new ArrayList<String>();
        int offset = 0;
        for (var line : javaSource.lines().toList()) {
            var range = Range.closed(offset, offset + line.length());
            lines.add(comments.intersects(range) ? line : wrapLine(line));
            offset += line.length() + 1;
        }
        return String.join("\n", lines) + "\n";
    }

    /// Returns the character ranges of the multi-line comments in the code. Such comments
    /// cannot be wrapped one line at a time.
    private static RangeSet<Integer> multiLineComments(String code) {
        RangeSet<Integer> offsets = TreeRangeSet.create();
        for (var token : code.contains("/*") ? Tokens.all(code) : List.<Tokens.Token>of()) {
            if (token.category().isComment() && token.text().strip().contains("\n")) {
                offsets.add(Range.closedOpen(token.begin(), token.end()));
            }
        }
        return offsets;
    }

    private static String wrapLine(String line) {
        var strippedLine = line.strip();
        if (line.length() <= MAX_LINE_WIDTH || strippedLine.startsWith("//")) {
            return line;
        }
        int indentWidth = line.length() - line.stripLeading().length();
        var block = SingleLineBlock.parse(strippedLine);
        if (block.isPresent()) {
            return expandBlock(block.get(), " ".repeat(indentWidth));
        }
        return breakLine(strippedLine, indentWidth);
    }

    /// Puts each statement of the block on its own line, and wraps those lines recursively.
    private static String expandBlock(SingleLineBlock block, String indent) {
        var lines = new ArrayList<String>();
        lines.add(wrapLine(indent + block.openingText()));
        block.statements().forEach(statement -> lines.add(wrapLine(indent + "    " + statement)));
        lines.add(wrapLine(indent + block.closingText()));
        return String.join("\n", lines);
    }

    private static String breakLine(String text, int indentWidth) {
        var segments = splitAtBestBreak(text, MAX_LINE_WIDTH - indentWidth - CONTINUATION_INDENT);
        if (segments.size() == 1) {
            var listElements = BracketDepths.of(text).splitAfter(", ");
            return " ".repeat(indentWidth)
                    + String.join("\n" + " ".repeat(indentWidth), listElements);
        }
        var lines = new ArrayList<String>();
        lines.add(" ".repeat(indentWidth) + segments.getFirst());
        for (var segment : segments.subList(1, segments.size())) {
            var line = " ".repeat(indentWidth + CONTINUATION_INDENT) + segment;
            lines.add(
                    line.length() > MAX_LINE_WIDTH
                            ? breakLine(segment, indentWidth + CONTINUATION_INDENT)
                            : line);
        }
        return String.join("\n", lines);
    }

    /// Splits a long line of code into pieces, one per output line. Tries the possible break
    /// points in order of preference.
    private static List<String> splitAtBestBreak(String text, int maxWidth) {
        var bracketDepths = BracketDepths.of(text);
        if (text.matches("(public )?((sealed|final|static) )*(interface|record|class|enum) .*")) {
            var headerSegments =
                    bracketDepths.splitBefore(List.of(" extends ", " implements ", " permits "));
            if (headerSegments.size() > 1) {
                return headerSegments;
            }
        }
        var throwsSegments = bracketDepths.splitBefore(List.of(" throws "));
        if (throwsSegments.size() == 2
                && throwsSegments.getFirst().length() <= maxWidth + CONTINUATION_INDENT) {
            return throwsSegments;
        }
        var assignmentSegments = bracketDepths.splitAfter(" = ");
        if (assignmentSegments.size() == 2 && assignmentSegments.getLast().length() <= maxWidth) {
            return assignmentSegments;
        }
        for (var operators :
                List.of(List.of(" ? ", " : "), List.of(" || "), List.of(" && "), List.of(" + "))) {
            var segments = bracketDepths.splitBefore(operators);
            if (segments.size() > 1) {
                return segments;
            }
        }
        var callChainSegments = bracketDepths.splitCallChain();
        return callChainSegments.size() > 2
                ? callChainSegments
                : splitArguments(text, bracketDepths, maxWidth);
    }

    /// Splits a call after its `(`, and also between its arguments unless they fit on one
    /// line.
    private static List<String> splitArguments(
            String text, BracketDepths bracketDepths, int maxWidth) {
        int openParenIndex = bracketDepths.lastArgumentList();
        if (openParenIndex < 0) {
            return List.of(text);
        }
        var callPrefix = text.substring(0, openParenIndex + 1);
        var argumentsText = text.substring(openParenIndex + 1);
        if (argumentsText.length() <= maxWidth) {
            return List.of(callPrefix, argumentsText);
        }
        var segments = new ArrayList<String>();
        segments.add(callPrefix);
        segments.addAll(BracketDepths.of(argumentsText).splitAfter(", "));
        return segments;
    }
}
