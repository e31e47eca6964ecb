package dev.ironwright.reports.options;

import java.util.Optional;

/// Thrown when an option has an invalid value or conflicts with another option.
public final class OptionException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String optionName;
    private final String reason;
    private final Optional<String> remedy;

    private OptionException(
            String optionName, String reason, String message, Optional<String> remedy) {
        super(message);
        this.optionName = optionName;
        this.reason = reason;
        this.remedy = remedy;
    }

    /// Creates the exception for an invalid value.
    ///
    /// @param validValuesText a description of the valid values
    public static OptionException invalidValue(
            String optionName, String value, String validValuesText) {
        return invalidValue(optionName, value, validValuesText, validValuesText);
    }

    static OptionException invalidValue(
            String optionName, String value, String validValuesText, String reason) {
        var message =
                "invalid value for %s: %s; expected %s"
                        .formatted(optionName, value, validValuesText);
        return new OptionException(optionName, reason, message, Optional.empty());
    }

    /// Creates the exception for an option that conflicts with another.
    ///
    /// @param reason why, in a few words
    /// @param remedy which option to remove
    public static OptionException conflictingOption(
            String optionName, String reason, String message, String remedy) {
        return new OptionException(optionName, reason, message, Optional.of(remedy));
    }

    /// The option, such as `--max-time`.
    public String optionName() {
        return optionName;
    }

    /// Returns the valid values or the conflict in a few words, for display next to the
    /// option.
    public String reason() {
        return reason;
    }

    /// Returns the remedy, if any.
    public Optional<String> remedy() {
        return remedy;
    }
}
