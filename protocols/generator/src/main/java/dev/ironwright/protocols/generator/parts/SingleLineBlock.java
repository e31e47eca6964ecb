package dev.ironwright.protocols.generator.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A single-line Java block, split into statements so that it can be wrapped.
///
/// @param openingText the text up to and including the opening brace
/// @param closingText the text from the closing brace onward
record SingleLineBlock(String openingText, List<String> statements, String closingText) {

    /// Matches text that continues a statement after a closing brace.
    private static final Pattern STATEMENT_CONTINUATION =
            Pattern.compile("\\s*(else|catch|finally|while)\\b.*|\\s*[).,;].*", Pattern.DOTALL);

    /// Matches the text before an array initializer.
    private static final Pattern ARRAY_INITIALIZER_PREFIX =
            Pattern.compile(".*([\\]=,{(]|^)\\s*", Pattern.DOTALL);

    SingleLineBlock {
        statements = List.copyOf(statements);
    }

    /// Parses the outermost block of a line, if the line contains a complete one.
    static Optional<SingleLineBlock> parse(String line) {
        var bracketDepths = BracketDepths.of(line);
        int openingBraceIndex = bracketDepths.openingBrace(0);
        int closingBraceIndex =
                openingBraceIndex < 0 ? -1 : bracketDepths.closingBrace(openingBraceIndex);
        if (closingBraceIndex < 0
                || ARRAY_INITIALIZER_PREFIX
                        .matcher(bracketDepths.maskedText().substring(0, openingBraceIndex))
                        .matches()) {
            return Optional.empty();
        }
        var statements = splitStatements(line.substring(openingBraceIndex + 1, closingBraceIndex));
        return statements.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new SingleLineBlock(
                                line.substring(0, openingBraceIndex + 1),
                                statements,
                                line.substring(closingBraceIndex)));
    }

    private static List<String> splitStatements(String blockBody) {
        var bracketDepths = BracketDepths.of(blockBody);
        var statements = new ArrayList<String>();
        int statementStart = 0;
        for (int i = 0; i < blockBody.length(); i++) {
            if (bracketDepths.depthAt(i) == 0 && endsStatement(bracketDepths.maskedText(), i)) {
                statements.add(blockBody.substring(statementStart, i + 1).strip());
                statementStart = i + 1;
            }
        }
        var lastStatement = blockBody.substring(statementStart).strip();
        if (!lastStatement.isEmpty()) {
            statements.add(lastStatement);
        }
        return statements;
    }

    private static boolean endsStatement(String blockBody, int index) {
        return switch (blockBody.charAt(index)) {
            case ';' -> true;
            case '}' -> !STATEMENT_CONTINUATION.matcher(blockBody.substring(index + 1)).matches();
            default -> false;
        };
    }
}
