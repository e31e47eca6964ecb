package dev.ironwright.protocols.generator.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A single-line Java block, split into statements so that it can be wrapped.
///
/// @param head the text up to and including the opening brace
/// @param tail the text from the closing brace onward
record Block(String head, List<String> statements, String tail) {

    /// Matches text that continues a statement after a closing brace.
    private static final Pattern CONTINUATION =
            Pattern.compile("\\s*(else|catch|finally|while)\\b.*|\\s*[).,;].*", Pattern.DOTALL);

    /// Matches the text before an array initializer.
    private static final Pattern ARRAY = Pattern.compile(".*([\\]=,{(]|^)\\s*", Pattern.DOTALL);

    Block {
        statements = List.copyOf(statements);
    }

    /// Parses the outermost block of a line, if the line contains a complete one.
    static Optional<Block> of(String line) {
        var depths = BracketDepths.of(line);
        int openingBrace = depths.openingBrace(line, 0);
        int closingBrace = openingBrace < 0 ? -1 : depths.closingBrace(line, openingBrace);
        if (closingBrace < 0 || ARRAY.matcher(line.substring(0, openingBrace)).matches()) {
            return Optional.empty();
        }
        var statements = statements(line.substring(openingBrace + 1, closingBrace));
        return statements.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Block(
                                line.substring(0, openingBrace + 1),
                                statements,
                                line.substring(closingBrace)));
    }

    private static List<String> statements(String content) {
        var depths = BracketDepths.of(content);
        var statements = new ArrayList<String>();
        int start = 0;
        for (int i = 0; i < content.length(); i++) {
            if (depths.at(i) == 0 && endsStatement(content, i)) {
                statements.add(content.substring(start, i + 1).strip());
                start = i + 1;
            }
        }
        var lastStatement = content.substring(start).strip();
        if (!lastStatement.isEmpty()) {
            statements.add(lastStatement);
        }
        return statements;
    }

    private static boolean endsStatement(String content, int index) {
        return switch (content.charAt(index)) {
            case ';' -> true;
            case '}' -> !CONTINUATION.matcher(content.substring(index + 1)).matches();
            default -> false;
        };
    }
}
