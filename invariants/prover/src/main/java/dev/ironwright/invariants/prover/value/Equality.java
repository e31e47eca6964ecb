package dev.ironwright.invariants.prover.value;

import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Value.Choice;
import dev.ironwright.invariants.prover.value.Value.Composite;
import dev.ironwright.invariants.prover.value.Value.Marker;
import dev.ironwright.invariants.prover.value.Value.OptionalValue;
import dev.ironwright.invariants.prover.value.Value.Scalar;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Java's `equals` on symbolic values.
public final class Equality {
    private Equality() {}

    /// Returns the condition under which two values are equal.
    public static Term of(Value first, Value second) {
        if (first == Marker.UNDEFINED || second == Marker.UNDEFINED) {
            return Terms.FALSE;
        }
        if (first instanceof Choice choice) {
            return ofChoice(choice, second);
        }
        if (second instanceof Choice choice) {
            return ofChoice(choice, first);
        }
        if (first == Marker.NULL || second == Marker.NULL) {
            return Terms.truth(first.equals(second));
        }
        return switch (first) {
            case SymbolicMap map when second instanceof SymbolicMap secondMap ->
                    map.isEqualTo(secondMap);
            case Scalar scalar when second instanceof Scalar secondScalar ->
                    ofScalars(scalar, secondScalar);
            case Scalar scalar when isEnumVariant(scalar) && second instanceof Composite ->
                    Terms.FALSE;
            case Composite _ when second instanceof Scalar scalar && isEnumVariant(scalar) ->
                    Terms.FALSE;
            case OptionalValue(var isPresent, var content)
                    when second instanceof OptionalValue optional ->
                    Terms.and(
                            Terms.equal(isPresent, optional.isPresent()),
                            Terms.implies(isPresent, of(content, optional.content())));
            case SymbolicCollection elements when second instanceof SymbolicCollection collection ->
                    elements.isEqualTo(collection);
            case Composite(var type, var fields)
                    when (type.isRecord() || type == Map.Entry.class)
                            && second instanceof Composite composite ->
                    type != composite.type()
                            ? Terms.FALSE
                            : Terms.and(
                                    IntStream.range(0, fields.size())
                                            .mapToObj(i ->
                                                    of(fields.get(i), composite.fields().get(i)))
                                            .toList());
            default ->
                    throw (first instanceof Value.AnyOf || first == Marker.TEXT ? first : second)
                            .unsupportedUse();
        };
    }

    /// Returns true for a constant of an enum that may share an interface with records.
    private static boolean isEnumVariant(Scalar scalar) {
        return scalar.type().isEnum() && scalar.type().getInterfaces().length > 0;
    }

    private static Term ofChoice(Choice choice, Value value) {
        return Terms.conditional(
                choice.condition(), of(choice.ifTrue(), value), of(choice.ifFalse(), value));
    }

    private static Term ofScalars(Scalar first, Scalar second) {
        if (first.type() == second.type()) {
            return Terms.equal(first.term(), second.term());
        }
        if (first.isInteger() && second.isInteger()) {
            throw new UnsupportedConstructException(
                    "a comparison of an Integer with a Long, which are never equal",
                    "Convert both to the same type.");
        }
        return Terms.FALSE;
    }

    /// Returns the scalars of a value. Values of the same [#shapeOf] are equal exactly if their
    /// tuples are.
    public static List<Term> tupleOf(Value value) {
        return switch (value) {
            case Scalar scalar -> List.of(scalar.term());
            case Marker _ when Rejections.areCollected() -> List.of();
            case Composite(var type, var fields) when type.isRecord() ->
                    fields.stream().flatMap(field -> tupleOf(field).stream()).toList();
            case OptionalValue(var isPresent, var content) ->
                    Stream.concat(
                                    Stream.of(isPresent),
                                    tupleOf(content).stream()
                                            .map(term ->
                                                    Terms.conditional(
                                                            isPresent,
                                                            term,
                                                            term.isBoolean()
                                                                    ? Terms.FALSE
                                                                    : Terms.ZERO)))
                            .toList();
            default ->
                    throw value instanceof Value.AnyOf
                            ? value.unsupportedUse()
                            : new UnsupportedConstructException(
                                    "counting values that contain collections or sealed types");
        };
    }

    /// Returns the classes of a value that has a tuple, and those of its parts.
    static List<Class<?>> shapeOf(Value value) {
        return switch (value) {
            case Scalar scalar -> List.of(scalar.type());
            case Marker _ when Rejections.areCollected() -> List.of();
            case Composite(var type, var fields) ->
                    Stream.<Class<?>>concat(
                                    Stream.of(type),
                                    fields.stream().flatMap(field -> shapeOf(field).stream()))
                            .toList();
            case OptionalValue optional ->
                    Stream.<Class<?>>concat(
                                    Stream.of(Optional.class), shapeOf(optional.content()).stream())
                            .toList();
            default -> throw value.unsupportedUse();
        };
    }
}
