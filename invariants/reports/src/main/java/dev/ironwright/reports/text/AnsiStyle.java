package dev.ironwright.reports.text;

import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;

/// Applies ANSI colours to terminal text, or leaves the text plain if colours are disabled.
public enum AnsiStyle {
    NONE,
    ANSI;

    public String bold(String text) {
        return applyAnsiCode("1", text);
    }

    public String dim(String text) {
        return applyAnsiCode("2", text);
    }

    public String styleSuccess(String text) {
        return applyAnsiCode("1;32", text);
    }

    public String styleError(String text) {
        return applyAnsiCode("1;31", text);
    }

    /// Styles a warning or an inconclusive verdict.
    public String styleWarning(String text) {
        return applyAnsiCode("1;33", text);
    }

    /// Colours the opening words of a sentence by severity.
    public String styleSentence(Sentence sentence) {
        return colourBySeverity(sentence.severity(), sentence.openingWords()) + sentence.text();
    }

    /// Returns the text in green, yellow or red, or unchanged if the mood is neutral.
    String colourBySeverity(Severity severity, String text) {
        return switch (severity) {
            case GOOD -> styleSuccess(text);
            case CAUTION -> styleWarning(text);
            case BAD -> styleError(text);
            case NEUTRAL, WORKING, WAITING -> text;
        };
    }

    /// The name of a host.
    public String styleHostName(String text) {
        return applyAnsiCode("36", text);
    }

    /// Styles a removed value.
    public String styleRemoved(String text) {
        return applyAnsiCode("31", text);
    }

    /// Styles an added value.
    public String styleAdded(String text) {
        return applyAnsiCode("32", text);
    }

    private String applyAnsiCode(String ansiCode, String text) {
        return switch (this) {
            case NONE -> text;
            case ANSI -> text.isEmpty() ? text : "\033[" + ansiCode + "m" + text + "\033[0m";
        };
    }
}
