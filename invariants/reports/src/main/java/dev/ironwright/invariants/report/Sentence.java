package dev.ironwright.invariants.report;

/// A verdict or warning whose opening words are coloured by severity.
///
/// @param lead the opening words with their separator, such as `Violated: `
/// @param text the rest of the message
public record Sentence(Severity mood, String lead, String text) {

    public static Sentence good(String lead, String text) {
        return new Sentence(Severity.GOOD, lead, text);
    }

    public static Sentence careful(String lead, String text) {
        return new Sentence(Severity.CAUTION, lead, text);
    }

    public static Sentence bad(String lead, String text) {
        return new Sentence(Severity.BAD, lead, text);
    }

    @Override
    public String toString() {
        return lead + text;
    }
}
