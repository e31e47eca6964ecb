package dev.ironwright.prover.value;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Value.Choice;
import dev.ironwright.prover.value.Value.Marker;

/// The null that a map returns for an absent key, or that a local variable is set to.
///
/// It may be stored in a local variable and tested. Any other use counts as an exception, even
/// where Java would pass it on, so records, collections and states never contain null.
public final class Nulls {
    private Nulls() {}

    public static Term isNull(Value value) {
        return value instanceof Choice(var condition, var ifTrue, var ifFalse)
                ? Terms.conditional(condition, isNull(ifTrue), isNull(ifFalse))
                : Terms.truth(value == Marker.NULL);
    }

    /// Evaluates the model's own test for null.
    public static Term test(Value value) {
        if (!mentionsNull(value) && UnknownCalls.mayHaveReturned(value)) {
            throw new UnsupportedConstructException(
                    "a test for null on the result of opaque code", "Return an Optional.");
        }
        return isNull(value);
    }

    public static boolean mayBeNull(Value value) {
        return mentionsNull(value) && Failures.isPossible(isNull(value));
    }

    /// Returns the value, which is meaningless if it is null.
    public static Value withoutNull(Value value) {
        if (value instanceof Choice(var condition, var ifTrue, var ifFalse)
                && mentionsNull(value)) {
            return Choices.merge(condition, withoutNull(ifTrue), withoutNull(ifFalse));
        }
        return value == Marker.NULL ? Marker.UNDEFINED : value;
    }

    /// Returns the value, and records a failure if it is null.
    public static Value requireNonNull(Value value) {
        if (!mentionsNull(value)) {
            return value;
        }
        if (Failures.isInSetup() && mayBeNull(value)) {
            throw new UnsupportedConstructException(
                    "a result of Map.get that may be null, in the bounds or the setup",
                    "Use getOrDefault.");
        }
        Failures.failIf(isNull(value));
        return withoutNull(value);
    }

    private static boolean mentionsNull(Value value) {
        return value instanceof Choice choice
                ? mentionsNull(choice.ifTrue()) || mentionsNull(choice.ifFalse())
                : value == Marker.NULL;
    }
}
