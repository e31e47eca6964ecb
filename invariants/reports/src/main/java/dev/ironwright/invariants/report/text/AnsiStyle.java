package dev.ironwright.invariants.report.text;

import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;

/// Applies ANSI colours to terminal text, or leaves the text plain if colours are disabled.
public enum AnsiStyle {
    NONE,
    ANSI;

    public String strong(String text) {
        return styled("1", text);
    }

    public String faint(String text) {
        return styled("2", text);
    }

    public String good(String text) {
        return styled("1;32", text);
    }

    public String bad(String text) {
        return styled("1;31", text);
    }

    /// Styles a warning or an inconclusive verdict.
    public String careful(String text) {
        return styled("1;33", text);
    }

    /// Colours the opening words of a sentence by severity.
    public String sentence(Sentence sentence) {
        return coloured(sentence.mood(), sentence.lead()) + sentence.text();
    }

    /// Returns the text in green, yellow or red, or unchanged if the mood is neutral.
    String coloured(Severity severity, String text) {
        return switch (severity) {
            case GOOD -> good(text);
            case CAUTION -> careful(text);
            case BAD -> bad(text);
            case NEUTRAL, WORKING, WAITING -> text;
        };
    }

    /// The name of a host.
    public String host(String text) {
        return styled("36", text);
    }

    /// Styles a removed value.
    public String gone(String text) {
        return styled("31", text);
    }

    /// Styles an added value.
    public String fresh(String text) {
        return styled("32", text);
    }

    private String styled(String code, String text) {
        return switch (this) {
            case NONE -> text;
            case ANSI -> text.isEmpty() ? text : "\033[" + code + "m" + text + "\033[0m";
        };
    }
}
