package dev.ironwright.invariants.report;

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

    @Override
    public String toString() {
        return openingWords + text;
    }
}
