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

    /// The value is none that the option can have.
    ///
    /// @param wanted what it can have
    public static OptionException noSuchValue(String option, String value, String wanted) {
        return noSuchValue(option, value, wanted, wanted);
    }

    static OptionException noSuchValue(String option, String value, String wanted, String reason) {
        var message = "invalid value for %s: %s; expected %s".formatted(option, value, wanted);
        return new OptionException(option, reason, message, Optional.empty());
    }

    /// The option does not go with another one.
    ///
    /// @param reason why, in a few words
    /// @param advice what to leave out
    static OptionException conflict(String option, String reason, String message, String advice) {
        return new OptionException(option, reason, message, Optional.of(advice));
    }

    /// The option, such as `--max-time`.
    public String option() {
        return option;
    }

    /// What the option can have, or why it does not go with another one: in a few words, for a place
    /// that shows the option already.
    public String reason() {
        return reason;
    }

    /// What to do instead.
    public Optional<String> advice() {
        return advice;
    }
}
