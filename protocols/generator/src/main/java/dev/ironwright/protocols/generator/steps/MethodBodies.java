package dev.ironwright.protocols.generator.steps;

import dev.ironwright.protocols.generator.source.Indent;

import java.util.List;

/// Inserts statements into the source text of a method body.
final class MethodBodies {

    private MethodBodies() {}

    /// Returns the body with the statements inserted at its start.
    static String prepend(List<String> statements, String body) {
        if (statements.isEmpty()) {
            return body;
        }
        int openingBraceIndex = body.indexOf('{');
        return body.substring(0, openingBraceIndex + 1)
                + "\n"
                + Indent.allLines(4, String.join("\n", statements))
                + body.substring(openingBraceIndex + 1);
    }
}
