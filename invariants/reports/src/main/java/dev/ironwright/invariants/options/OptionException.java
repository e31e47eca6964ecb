package dev.ironwright.invariants.options;

import java.util.Optional;

/// Thrown when an option has an invalid value or conflicts with another option.
public final class OptionException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String option;
    private final String reason;
    private final Optional<String> advice;

    private OptionException(String option, String reason, String message, Optional<String> advice) {
        super(message);
        this.option = option;
        this.reason = reason;
        this.advice = advice;
    }

    /// Creates the exception for an invalid value.
    ///
    /// @param expected a description of the valid values
    public static OptionException noSuchValue(String option, String value, String expected) {
        return noSuchValue(option, value, expected, expected);
    }

    static OptionException noSuchValue(
            String option, String value, String expected, String reason) {
        var message = "invalid value for %s: %s; expected %s".formatted(option, value, expected);
        return new OptionException(option, reason, message, Optional.empty());
    }

    /// Creates the exception for an option that conflicts with another.
    ///
    /// @param reason why, in a few words
    /// @param advice which option to remove
    static OptionException conflict(String option, String reason, String message, String advice) {
        return new OptionException(option, reason, message, Optional.of(advice));
    }

    /// The option, such as `--max-time`.
    public String option() {
        return option;
    }

    /// Returns the valid values or the conflict in a few words, for display next to the
    /// option.
    public String reason() {
        return reason;
    }

    /// Returns the remedy, if any.
    public Optional<String> advice() {
        return advice;
    }
}
