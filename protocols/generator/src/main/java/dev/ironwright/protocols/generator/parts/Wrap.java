package dev.ironwright.protocols.generator.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Wraps generated Java lines that exceed 100 columns.
final class Wrap {

    private static final int WIDTH = 100;
    private static final int CONTINUATION_INDENT = 8;

    private Wrap() {}

    static String lines(String code) {
        return code.lines().map(Wrap::wrapLine).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String wrapLine(String line) {
        var text = line.strip();
        if (line.length() <= WIDTH || text.startsWith("//") || text.contains("\"\"\"")) {
            return line;
        }
        int indent = line.length() - line.stripLeading().length();
        var block = Block.of(text);
        if (block.isPresent()) {
            return expandBlock(block.get(), " ".repeat(indent));
        }
        return breakLine(text, indent);
    }

    /// Puts each statement of the block on its own line, and wraps those lines recursively.
    private static String expandBlock(Block block, String indent) {
        var lines = new ArrayList<String>();
        lines.add(wrapLine(indent + block.head()));
        block.statements().forEach(each -> lines.add(wrapLine(indent + "    " + each)));
        lines.add(wrapLine(indent + block.tail()));
        return String.join("\n", lines);
    }

    private static String breakLine(String text, int indent) {
        var parts = split(text, WIDTH - indent - CONTINUATION_INDENT);
        if (parts.size() == 1) {
            var items = BracketDepths.of(text).splitAfter(text, ", ");
            return " ".repeat(indent) + String.join("\n" + " ".repeat(indent), items);
        }
        var lines = new ArrayList<String>();
        lines.add(" ".repeat(indent) + parts.getFirst());
        for (var part : parts.subList(1, parts.size())) {
            var line = " ".repeat(indent + CONTINUATION_INDENT) + part;
            lines.add(line.length() > WIDTH ? breakLine(part, indent + CONTINUATION_INDENT) : line);
        }
        return String.join("\n", lines);
    }

    /// Splits a long line of code into pieces, one per output line. Tries the possible break
    /// points in order of preference.
    private static List<String> split(String text, int width) {
        var depths = BracketDepths.of(text);
        if (text.matches("(public )?((sealed|final|static) )*(interface|record|class|enum) .*")) {
            var header =
                    depths.splitBefore(text, List.of(" extends ", " implements ", " permits "));
            if (header.size() > 1) {
                return header;
            }
        }
        var atThrows = depths.splitBefore(text, List.of(" throws "));
        if (atThrows.size() == 2 && atThrows.getFirst().length() <= width + CONTINUATION_INDENT) {
            return atThrows;
        }
        var atEquals = depths.splitAfter(text, " = ");
        if (atEquals.size() == 2 && atEquals.getLast().length() <= width) {
            return atEquals;
        }
        for (var operators :
                List.of(List.of(" ? ", " : "), List.of(" || "), List.of(" && "), List.of(" + "))) {
            var pieces = depths.splitBefore(text, operators);
            if (pieces.size() > 1) {
                return pieces;
            }
        }
        var chain = depths.splitCallChain(text);
        return chain.size() > 2 ? chain : splitArguments(text, depths, width);
    }

    /// Splits a call after its `(`, and also between its arguments unless they fit on one
    /// line.
    private static List<String> splitArguments(String text, BracketDepths depths, int width) {
        int openingParenthesis = depths.lastArgumentList(text);
        if (openingParenthesis < 0) {
            return List.of(text);
        }
        var callPrefix = text.substring(0, openingParenthesis + 1);
        var argumentsText = text.substring(openingParenthesis + 1);
        if (argumentsText.length() <= width) {
            return List.of(callPrefix, argumentsText);
        }
        var pieces = new ArrayList<String>();
        pieces.add(callPrefix);
        pieces.addAll(BracketDepths.of(argumentsText).splitAfter(argumentsText, ", "));
        return pieces;
    }
}
