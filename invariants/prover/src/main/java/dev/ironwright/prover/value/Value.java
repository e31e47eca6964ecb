package dev.ironwright.prover.value;

import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packets;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/// A symbolic Java value. [Choices] merges values, and [Equality] compares them.
public sealed interface Value
        permits SymbolicCollection,
                SymbolicMap,
                Value.Scalar,
                Value.Composite,
                Value.OptionalValue,
                Value.Lambda,
                Value.Choice,
                Value.AnyOf,
                Value.Internal,
                Value.Marker {

    /// A boolean, an integer, the ordinal of an enum constant, or the id of a string.
    ///
    /// @param type `Boolean`, `Integer`, `Long`, `String` or an enum class
    record Scalar(Term term, Class<?> type) implements Value {
        public boolean isInteger() {
            return type == Integer.class || type == Long.class;
        }
    }

    /// An instance of a record or of a class without fields, or an entry of a map.
    record Composite(Class<?> type, List<Value> fields) implements Value {}

    /// An optional. Its content is meaningless unless it is present.
    record OptionalValue(Term isPresent, Value content) implements Value {
        public static final OptionalValue EMPTY = new OptionalValue(Terms.FALSE, Marker.UNDEFINED);
    }

    /// A lambda or a method reference.
    record Lambda(Function<List<Value>, Value> body) implements Value {}

    /// One of two values of different structure.
    ///
    /// @param selector must not be named `condition`, because its accessor would override [#condition]
    record Choice(Term selector, Value ifTrue, Value ifFalse) implements Value {}

    /// An element of a collection. Which one it is, is unknown.
    record AnyOf(SymbolicCollection candidates) implements Value {}

    /// An object of the translator, such as a class literal or a [Layout].
    record Internal(Object payload) implements Value {}

    /// Values without content.
    enum Marker implements Value {
        /// The result of code that throws or returns nothing, and the content of an empty optional.
        UNDEFINED,
        /// The value of an absent key; see [Nulls].
        NULL,
        /// The outcome of a disabled action.
        SKIP,
        /// The outcome of a stuttering step.
        STAY,
        /// A computed string, which is usable only as a message for people.
        TEXT,
        /// The result of a loop iteration that does not return.
        NEXT_ITERATION
    }

    /// Returns a boolean or an `int`, depending on the sort of the term.
    static Value of(Term term) {
        return new Scalar(term, term.isBoolean() ? Boolean.class : Integer.class);
    }

    /// Returns the value of a boolean, an integer, a string, an enum constant or a list of these.
    @SuppressWarnings("EnumOrdinal") // The solver represents constants by their ordinals.
    static Value constant(@Nullable Object javaValue) {
        return switch (javaValue) {
            case Boolean truthValue -> of(Terms.truth(truthValue));
            case Integer number -> of(Term.number(number));
            case Long number -> new Scalar(Term.number(number), Long.class);
            case String text -> new Scalar(Term.number(Translation.idOf(text)), String.class);
            case Enum<?> constant ->
                    new Scalar(Term.number(constant.ordinal()), constant.getDeclaringClass());
            case List<?> list -> SymbolicCollection.of(list.stream().map(Value::constant).toList());
            case null -> throw new UnsupportedConstructException("null", "Use an Optional.");
            default ->
                    throw new UnsupportedConstructException(
                            "a constant of type " + javaValue.getClass().getSimpleName(),
                            "Use int or long.");
        };
    }

    static Value composite(Class<?> type, Value... fields) {
        return new Composite(type, List.of(fields));
    }

    /// Returns the term of a scalar.
    default Term term() {
        if (this == Marker.UNDEFINED) {
            return Terms.ZERO;
        }
        throw unsupportedUse();
    }

    /// Returns the term of a boolean.
    default Term condition() {
        return this == Marker.UNDEFINED ? Terms.FALSE : term();
    }

    /// Returns a field of a record.
    default Value field(int index) {
        return Choices.mapAlternatives(
                this,
                alternative -> {
                    if (alternative instanceof Composite composite) {
                        return composite.fields.get(index);
                    }
                    throw alternative.unsupportedUse();
                });
    }

    /// Calls a lambda.
    default Value call(Value... arguments) {
        return Choices.mapAlternatives(
                this,
                alternative -> {
                    if (alternative instanceof Lambda lambda) {
                        return lambda.body.apply(List.of(arguments));
                    }
                    throw new UnsupportedConstructException(
                            "an object used as a function", "Pass a lambda or a method reference.");
                });
    }

    /// Returns the payload of an [Internal] value.
    default <T> T payloadAs(Class<T> payloadType) {
        if (this instanceof Internal(var payload) && payloadType.isInstance(payload)) {
            return payloadType.cast(payload);
        }
        throw unsupportedUse();
    }

    /// Returns the elements of a collection, a stream, or one of the API's iterable records.
    default SymbolicCollection elements() {
        if (this instanceof Composite(var type, var fields)
                && (type == Hosts.class || type == Packets.class || type == Inbox.class)) {
            return fields.getLast().elements();
        }
        if (this instanceof Choice(var condition, var ifTrue, var ifFalse)) {
            return SymbolicCollection.merge(
                    condition, ifTrue.elements().asList(), ifFalse.elements().asList());
        }
        if (this == Marker.UNDEFINED) {
            return SymbolicCollection.EMPTY;
        }
        throw this instanceof AnyOf
                ? unsupportedUse()
                : new UnsupportedConstructException(
                        "this value in place of a collection", "Use a List or a Set.");
    }

    /// Returns the exception for an operation that is not modelled for this kind of value.
    default UnsupportedConstructException unsupportedUse() {
        if (this instanceof Choice(var _, var ifTrue, var ifFalse)) {
            return (ifFalse instanceof AnyOf ? ifFalse : ifTrue).unsupportedUse();
        }
        if (this instanceof AnyOf) {
            return new UnsupportedConstructException(
                    "a value that depends on the order of a collection",
                    "Use anyMatch or allMatch, or make the element a parameter of the action or"
                            + " claim.");
        }
        return this == Marker.TEXT
                ? new UnsupportedConstructException(
                        "a computed string that is used as data",
                        "Use a record of its parts, or compute it in an @Opaque method.")
                : new UnsupportedConstructException("this use of a value");
    }
}
