package dev.ironwright.protocols.model;

import dev.ironwright.protocols.NotOneHostException;

import java.util.Locale;

/// Suggests a cause and remedy for common exceptions thrown by model code.
public final class UsualCause {

    private static final String OVERFLOW_ADVICE =
            "A number overflowed its type. Limit it with a guard or a Constraint, or"
                    + " use long. If wrap-around is intended, as in a hash, compute in long"
                    + " and take a remainder: Math.floorMod(a * 31L + b, 65536).";

    private static final String ASSERTION_ADVICE =
            "An assert statement of the model failed. Correct the protocol or the assertion.";

    private UsualCause() {}

    /// Returns advice for the exception, or `defaultAdvice` if it is not a recognized kind.
    public static String of(Throwable exception, String defaultAdvice) {
        return switch (exception) {
            case NotOneHostException notOneHostException -> notOneHostException.usualCause();
            case ArithmeticException _ when isOverflow(exception) -> OVERFLOW_ADVICE;
            case AssertionError _ -> ASSERTION_ADVICE;
            default -> defaultAdvice;
        };
    }

    /// Returns true if [#of] has attributed the error to an overflow.
    /// For internal use; this member is not public API.
    public static boolean isOverflow(Mistake error) {
        return error.usualCause().equals(OVERFLOW_ADVICE);
    }

    /// Returns true for an overflow of exact arithmetic, which the JDK identifies only by its
    /// message. For internal use; this member is not public API.
    public static boolean isOverflow(Throwable exception) {
        var message = exception.getMessage();
        return exception instanceof ArithmeticException
                && message != null
                && message.toLowerCase(Locale.ROOT).contains("overflow");
    }
}
