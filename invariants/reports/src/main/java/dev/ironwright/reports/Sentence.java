package dev.ironwright.reports;

import dev.ironwright.explorer.Doubt;

import java.util.List;

/// A verdict or warning whose opening words are coloured by severity.
///
/// @param openingWords the opening words with their separator, such as `Violated: `
/// @param text the rest of the message
public record Sentence(Severity severity, String openingWords, String text) {

    public static Sentence good(String openingWords, String text) {
        return new Sentence(Severity.GOOD, openingWords, text);
    }

    public static Sentence caution(String openingWords, String text) {
        return new Sentence(Severity.CAUTION, openingWords, text);
    }

    public static Sentence bad(String openingWords, String text) {
        return new Sentence(Severity.BAD, openingWords, text);
    }

    public static Sentence of(Doubt doubt) {
        return caution("In doubt: ", doubt.text());
    }

    /// Returns this verdict as a caution if it is a success that has doubts.
    public Sentence weakenedBy(List<Doubt> doubts) {
        return severity == Severity.GOOD && !doubts.isEmpty() ? caution(openingWords, text) : this;
    }

    @Override
    public String toString() {
        return openingWords + text;
    }
}
