package dev.ironwright.prover.validation;

import com.google.common.collect.Streams;
import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.SealedTypes;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Classifies the values in tests.
final class ValueKinds {
    private static final int SHAPE_DEPTH = 3;
    private static final int MANY_ELEMENTS = 2;

    private ValueKinds() {}

    /// Returns a hash of the classes, flags and rough sizes in a value. Values of different shapes
    /// tend to take different branches.
    static int shapeOf(Object value) {
        return shapeOf(value, SHAPE_DEPTH);
    }

    private static int shapeOf(@Nullable Object value, int depth) {
        return switch (value) {
            case null -> 0;
            case Boolean flag -> flag.hashCode();
            case Enum<?> constant -> constant.name().hashCode();
            case Number number ->
                    number.longValue() > Integer.MAX_VALUE ? 2 : Long.signum(number.longValue());
            case Optional<?> optional -> optional.isPresent() ? 1 : 0;
            case Collection<?> elements -> Math.min(elements.size(), MANY_ELEMENTS);
            case Map<?, ?> map -> Math.min(map.size(), MANY_ELEMENTS);
            case Record _ when depth > 1 ->
                    Objects.hash(
                            value.getClass().getName(),
                            Values.map(
                                    Records.components(value.getClass()),
                                    it -> shapeOf(Records.get(it, value), depth - 1)));
            default -> value.getClass().getName().hashCode();
        };
    }

    /// Returns a type for some values that is as general as the declared one, except that it
    /// replaces those that formulas cannot represent, such as a type variable or `Collection`.
    static Type representableType(Type declared, Collection<?> values) {
        var raw = TypeToken.of(declared).getRawType();
        var first = values.stream().findFirst().orElse(null);
        if (OpaqueTypes.isOpaque(raw) || SealedTypes.isSealedInterface(raw)) {
            return raw;
        }
        if (first instanceof Map || raw == Map.class) {
            return Chosen.generic(
                    Map.class,
                    List.of(
                            argumentType(
                                    declared, 0, values, it -> ((Map<?, ?>) it).keySet().stream()),
                            argumentType(
                                    declared,
                                    1,
                                    values,
                                    it -> ((Map<?, ?>) it).values().stream())));
        }
        if (first instanceof Optional || raw == Optional.class) {
            return Chosen.generic(
                    Optional.class,
                    List.of(argumentType(declared, 0, values, it -> ((Optional<?>) it).stream())));
        }
        if (first instanceof Collection
                || (raw.isInterface() && Iterable.class.isAssignableFrom(raw))) {
            return Chosen.generic(
                    first instanceof Set || raw == Set.class ? Set.class : List.class,
                    List.of(
                            argumentType(
                                    declared, 0, values, it -> Streams.stream((Iterable<?>) it))));
        }
        if (raw.isInterface() || raw == Object.class) {
            return first == null ? Integer.class : first.getClass();
        }
        return declared instanceof ParameterizedType ? declared : raw;
    }

    private static Type argumentType(
            Type declared, int index, Collection<?> values, Function<Object, Stream<?>> contentOf) {
        var argument =
                declared instanceof ParameterizedType generic
                        ? generic.getActualTypeArguments()[index]
                        : Object.class;
        return representableType(argument, values.stream().flatMap(contentOf).toList());
    }
}
