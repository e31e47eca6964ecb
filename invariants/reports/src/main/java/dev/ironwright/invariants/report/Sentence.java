package dev.ironwright.invariants.report;

/// A sentence whose first words say whether it is good news.
///
/// @param lead the first words with what follows them, such as `Violated: `; may be coloured
/// @param text the rest
public record Sentence(Mood mood, String lead, String text) {

    static Sentence good(String lead, String text) {
        return new Sentence(Mood.GOOD, lead, text);
    }

    static Sentence careful(String lead, String text) {
        return new Sentence(Mood.CAUTION, lead, text);
    }

    static Sentence bad(String lead, String text) {
        return new Sentence(Mood.BAD, lead, text);
    }

    @Override
    public String toString() {
        return lead + text;
    }
}
