package dev.ironwright.protocols.model;

import dev.ironwright.protocols.NotOneHostException;

import java.util.Locale;

/// How what a model's code throws usually comes about, where the exception tells.
public final class UsualCause {

    private static final String OVERFLOW =
            "A number outgrows its type: bound it by a guard or a Constraint, or use long. Where"
                    + " wrapping is meant, as in a hash, mask the result: (a * 31 + b) & 0xffff.";

    private static final String ASSERTION =
            "An assert statement of the model failed. Correct the protocol or the assertion.";

    private UsualCause() {}

    /// The cause of what was thrown.
    ///
    /// @param otherwise the answer where the exception does not tell
    public static String of(Throwable thrown, String otherwise) {
        return switch (thrown) {
            case NotOneHostException notOne -> notOne.usualCause();
            case ArithmeticException _ when isOverflow(thrown) -> OVERFLOW;
            case AssertionError _ -> ASSERTION;
            default -> otherwise;
        };
    }

    private static boolean isOverflow(Throwable thrown) {
        var message = thrown.getMessage();
        return message != null && message.toLowerCase(Locale.ROOT).contains("overflow");
    }
}
