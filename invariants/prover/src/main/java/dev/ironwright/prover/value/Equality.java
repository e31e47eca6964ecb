package dev.ironwright.prover.value;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Value.Choice;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;
import dev.ironwright.prover.value.Value.Scalar;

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
        if (isSameStructure(first, second)) {
            return Terms.TRUE;
        }
        if (first instanceof Choice one
                && second instanceof Choice other
                && areAligned(one, other)) {
            return Terms.and(
                    Terms.equal(one.selector(), other.selector()),
                    Terms.conditional(
                            one.selector(),
                            of(one.ifTrue(), other.ifTrue()),
                            of(one.ifFalse(), other.ifFalse())));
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
        requireSameForm(first, second);
        return switch (first) {
            case SymbolicMap map when second instanceof SymbolicMap secondMap ->
                    map.isEqualTo(secondMap);
            case Scalar scalar when second instanceof Scalar secondScalar ->
                    ofScalars(scalar, secondScalar);
            case Scalar scalar when mayBeVariant(scalar) && second instanceof Composite ->
                    Terms.FALSE;
            case Composite _ when second instanceof Scalar scalar && mayBeVariant(scalar) ->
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

    private static void requireSameForm(Value first, Value second) {
        if (first instanceof Scalar && OpaqueTypes.isContent(second)
                || second instanceof Scalar && OpaqueTypes.isContent(first)) {
            throw new UnsupportedConstructException(
                    "a comparison of an opaque record whose lists have an unknown order",
                    "Sort the lists with stream().sorted(), or use sets.");
        }
    }

    /// Returns true for an enum constant or an opaque value that may share an interface with records.
    private static boolean mayBeVariant(Scalar scalar) {
        return scalar.type().isEnum() && scalar.type().getInterfaces().length > 0
                || OpaqueTypes.isOpaque(scalar.type());
    }

    /// Recognizes a collection or a sealed value that was only copied.
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSameStructure(Value first, Value second) {
        return first == second
                && (first instanceof SymbolicMap
                        || first instanceof SymbolicCollection
                        || (first instanceof Choice && isNever(first, void.class)));
    }

    /// Returns true if both selectors test for the same class, so that they must agree.
    private static boolean areAligned(Choice one, Choice other) {
        return one.ifTrue() instanceof Composite first
                && other.ifTrue() instanceof Composite second
                && first.type() == second.type()
                && isNever(one.ifFalse(), first.type())
                && isNever(other.ifFalse(), first.type());
    }

    private static boolean isNever(Value value, Class<?> type) {
        return value instanceof Choice choice
                ? isNever(choice.ifTrue(), type) && isNever(choice.ifFalse(), type)
                : value instanceof Composite composite && composite.type() != type;
    }

    private static Term ofChoice(Choice choice, Value value) {
        return Terms.conditional(
                choice.selector(), of(choice.ifTrue(), value), of(choice.ifFalse(), value));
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

    /// Returns true for a value that consists of scalars only.
    public static boolean hasTuple(Value value) {
        return switch (value) {
            case Scalar _ -> true;
            case Composite(var type, var fields) ->
                    type.isRecord()
                            && !OpaqueTypes.isOpaque(type)
                            && fields.stream().allMatch(Equality::hasTuple);
            case OptionalValue optional -> hasTuple(optional.content());
            default -> false;
        };
    }

    /// Replaces the terms of a value by new variables, and lists them in the order of its tuple.
    public static Value withFreshScalars(Value value, List<Term> variables) {
        return switch (value) {
            case Scalar(var term, var type) -> {
                variables.add(Term.freshVariable(term.isBoolean()));
                yield new Scalar(variables.getLast(), type);
            }
            case Composite(var type, var fields) ->
                    new Composite(type, Values.map(fields, it -> withFreshScalars(it, variables)));
            case OptionalValue(var isPresent, var content) ->
                    new OptionalValue(
                            withFreshScalars(Value.of(isPresent), variables).term(),
                            withFreshScalars(content, variables));
            default -> throw value.unsupportedUse();
        };
    }

    /// Returns the scalars of a value. Values of the same [#shapeOf] are equal exactly if their
    /// tuples are.
    public static List<Term> tupleOf(Value value) {
        return switch (value) {
            case Scalar scalar -> List.of(scalar.term());
            case Marker _ when Rejections.areCollected() -> List.of();
            case Composite(var type, var fields)
                    when type.isRecord() && !OpaqueTypes.isOpaque(type) ->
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
                                    "counting values that contain collections or sealed types",
                                    "Count a part that identifies them, such as the sender, with"
                                            + " map and distinct.");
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

    /// Returns the condition that the result of a call can equal a value: its enums are in range,
    /// and no part of it is undefined or a computed string.
    public static Term isRepresentable(Value value) {
        return switch (value) {
            case Scalar(var term, var type) when type.isEnum() ->
                    Terms.within(term, Terms.ZERO, Term.number(type.getEnumConstants().length));
            case Composite it -> Terms.and(Values.map(it.fields(), Equality::isRepresentable));
            case OptionalValue it -> Terms.implies(it.isPresent(), isRepresentable(it.content()));
            case Choice it ->
                    Terms.conditional(
                            it.selector(),
                            isRepresentable(it.ifTrue()),
                            isRepresentable(it.ifFalse()));
            case Value.AnyOf it -> isRepresentable(it.candidates());
            case SymbolicMap it -> isRepresentable(it.entries());
            case SymbolicCollection it ->
                    Failures.ignored(() -> it.allMatch(Equality::isRepresentable));
            case Marker.UNDEFINED, Marker.TEXT -> Terms.FALSE;
            default -> Terms.TRUE;
        };
    }
}
