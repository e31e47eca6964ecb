package dev.ironwright.prover.library;

import com.google.common.primitives.Ints;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Optional;

/// Operations on strings. They are uninterpreted, apart from two facts in proofs of contracts.
public final class TextMethods {
    private static final String CONCAT = "String.concat";
    private static final String DECIMAL = "Number.toString";

    private TextMethods() {}

    /// Evaluates `+`. Unless both parts are strings or integers, the result is only a message.
    public static Value concat(Value first, Value second) {
        if (!hasText(first) || !hasText(second)) {
            return Value.Marker.TEXT;
        }
        return UnknownCalls.valueOf(
                CONCAT,
                String.class,
                List.of(textOf(first), textOf(second)),
                it -> "" + it.get(0) + it.get(1));
    }

    /// Returns true for a string or an integer that cannot be null.
    static boolean hasText(Value value) {
        return value instanceof Value.Scalar it && (it.isInteger() || it.type() == String.class);
    }

    static Value textOf(Value value) {
        return value instanceof Value.Scalar scalar && scalar.isInteger()
                ? UnknownCalls.valueOf(DECIMAL, String.class, List.of(value), it -> "" + it.get(0))
                : requireString(value);
    }

    private static Value requireString(Value value) {
        if (value instanceof Value.Scalar it && it.type() == String.class) {
            return value;
        }
        throw Value.Marker.TEXT.unsupportedUse();
    }

    static Value startsWith(Value text, Value prefix) {
        return UnknownCalls.valueOf(
                "String.startsWith",
                boolean.class,
                List.of(text, requireString(prefix)),
                it -> ((String) it.get(0)).startsWith((String) it.get(1)));
    }

    /// Evaluates Guava's `Ints.tryParse`.
    static Value tryParse(Value text) {
        var parsed =
                (Value.OptionalValue)
                        UnknownCalls.valueOf(
                                "Ints.tryParse",
                                Chosen.generic(Optional.class, List.of(Integer.class)),
                                List.of(requireString(text)),
                                it -> Optional.ofNullable(Ints.tryParse((String) it.get(0))));
        return Choices.merge(parsed.isPresent(), parsed.content(), Value.Marker.NULL);
    }

    /// A concatenation starts with its first part, and parsing undoes the printing of an `int`.
    ///
    /// The solver also has values of `int` that Java lacks. Their texts are strings that Java lacks
    /// too. A `long` is printed by another function, so no fact says that its text can be parsed.
    public static Term factAbout(Object function, List<Value> arguments, Value result) {
        if (function.equals(CONCAT)) {
            return startsWith(result, arguments.getFirst()).condition();
        }
        return function.equals(DECIMAL)
                        && ((Value.Scalar) arguments.getFirst()).type() == Integer.class
                ? Equality.of(tryParse(result), arguments.getFirst())
                : Terms.TRUE;
    }
}
