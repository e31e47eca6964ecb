package dev.ironwright.protocols.generator.compile;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

/// The text between two operands: an operator, and the whitespace and comments around it.
record OperatorText(String text) {

    private Tokens.Token operator() {
        return Tokens.significant(text).getFirst();
    }

    /// Returns the arithmetic operator of a compound assignment, such as `+` for `+=`.
    String arithmeticOperator() {
        return operator().text().replace("=", "");
    }

    /// Replaces the operator with a comma, keeping line breaks and comments.
    String toComma() {
        var operator = operator();
        var leadingText = text.substring(0, operator.begin());
        var trailingText = text.substring(operator.end());
        var isSameLine = leadingText.isBlank() && !leadingText.contains("\n");
        var separator = isSameLine ? trailingText : leadingText + trailingText.stripLeading();
        return "," + (separator.isEmpty() ? " " : separator);
    }
}
