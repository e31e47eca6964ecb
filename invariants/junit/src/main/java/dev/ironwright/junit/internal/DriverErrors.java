package dev.ironwright.junit.internal;

import com.google.common.base.Splitter;
import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Distinguishes errors in a driver from divergences. A doubtful failure remains a divergence.
final class DriverErrors {

    private static final Set<Class<?>> INTEGER_TYPES =
            Set.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);

    private DriverErrors() {}

    /// Returns whether an exception arose with none of the implementation's code on the stack.
    /// Assertions, checked exceptions and wrappers usually report on the implementation.
    static boolean isThrownByDriver(Throwable thrown, SystemUnderTest system) {
        return thrown instanceof RuntimeException
                && thrown.getCause() == null
                && Stream.of(thrown.getStackTrace())
                        .map(StackTraceElement::getClassName)
                        .dropWhile(it ->
                                it.startsWith("java.")
                                        || it.startsWith("jdk.")
                                        || system.isDriverClass(it))
                        .limit(1)
                        .anyMatch(it -> it.startsWith(DriverErrors.class.getPackageName()));
    }

    /// Describes an observed field whose name or type fits no state of the model.
    static Optional<String> in(Observation observation, GlobalState state) {
        var values = Observation.valuesByOwner(state);
        for (var owner : observation.fieldsByOwner().entrySet()) {
            for (var field : owner.getValue().entrySet()) {
                var problem = problem(values.get(owner.getKey()), field.getKey(), field.getValue());
                if (problem.isPresent()) {
                    return Optional.of(
                            "the driver observes "
                                    + owner.getKey()
                                    + "."
                                    + field.getKey()
                                    + problem.get());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> problem(
            @Nullable Object owner, String path, ValueTree observed) {
        List<Type> types =
                owner == null
                        ? List.of()
                        : Stream.<Type>concat(
                                        Stream.of(owner.getClass()),
                                        Stream.of(owner.getClass().getInterfaces())
                                                .filter(Class::isSealed))
                                .toList();
        for (var name : Splitter.on('.').split(path)) {
            var cases =
                    types.stream().flatMap(it -> casesOf(TypeToken.of(it).getRawType())).toList();
            if (cases.stream().anyMatch(DriverErrors::isOpen)) {
                return Optional.empty();
            }
            var fields =
                    cases.stream()
                            .filter(Class::isRecord)
                            .flatMap(it -> Records.components(it).stream())
                            .toList();
            types =
                    fields.stream()
                            .filter(it -> it.getName().equals(name))
                            .map(RecordComponent::getGenericType)
                            .toList();
            if (types.isEmpty()) {
                var names = fields.stream().map(RecordComponent::getName).distinct().toList();
                return Optional.of(
                        ", but the model has no such field; "
                                + (names.isEmpty() ? "omit it" : "use one of " + names));
            }
        }
        if (types.stream().anyMatch(it -> mayHaveType(observed, it))) {
            return Optional.empty();
        }
        var typeName = types.getFirst().getTypeName().replaceAll("\\w+[.$]", "");
        return Optional.of(
                " as %s, which does not have the model's type; convert it to %s"
                        .formatted(
                                observed instanceof ValueTree.Text(var text)
                                        ? '"' + text + '"'
                                        : ValueText.format(observed),
                                typeName));
    }

    private static Stream<Class<?>> casesOf(Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(DriverErrors::casesOf)
                : Stream.of(type);
    }

    /// Returns whether a value of this type may be a record with any fields.
    private static boolean isOpen(Class<?> type) {
        return type.isAssignableFrom(Record.class)
                || (type.isInterface() && !Set.of(List.class, Set.class, Map.class).contains(type));
    }

    private static boolean mayHaveType(ValueTree value, Type type) {
        Class<?> raw = Primitives.wrap(TypeToken.of(type).getRawType());
        if (raw.isInterface() && raw.isSealed()) {
            return casesOf(raw).anyMatch(it -> mayHaveType(value, it));
        }
        if (isOpen(raw)) {
            return true;
        }
        return switch (value) {
            case ValueTree.BooleanValue _ -> raw == Boolean.class;
            case ValueTree.WholeNumber _ -> INTEGER_TYPES.contains(raw) || raw == Number.class;
            case ValueTree.Text _ ->
                    raw == String.class
                            || raw == Character.class
                            || raw == HostId.class
                            || Enum.class.isAssignableFrom(raw);
            case ValueTree.Sequence(var elements) ->
                    Collection.class.isAssignableFrom(raw)
                            && !Set.class.isAssignableFrom(raw)
                            && elements.stream().allMatch(it -> mayBeArgument(it, type, 0));
            case ValueTree.ElementSet(var elements) ->
                    Set.class.isAssignableFrom(raw)
                            && elements.stream().allMatch(it -> mayBeArgument(it, type, 0));
            case ValueTree.SortedMapValue(var entries) ->
                    Map.class.isAssignableFrom(raw)
                            && entries.stream()
                                    .allMatch(it ->
                                            mayBeArgument(it.key(), type, 0)
                                                    && mayBeArgument(it.value(), type, 1));
            case ValueTree.Variant(var tag, var payload) ->
                    raw == Optional.class
                            ? tag.equals("None")
                                    || (tag.equals("Some") && mayBeArgument(payload, type, 0))
                            : tag.equals(raw.getSimpleName());
            case ValueTree.RecordFields(var fields, var _) ->
                    raw.isRecord()
                            && Records.components(raw).stream()
                                    .map(RecordComponent::getName)
                                    .toList()
                                    .containsAll(fields.keySet());
            // A null may be a value that the implementation has lost.
            case ValueTree.Opaque(var text) when text.equals("null") -> raw != Optional.class;
            case ValueTree.Opaque _, ValueTree.Tuple _ ->
                    !raw.isRecord()
                            && !raw.isEnum()
                            && !raw.isInterface()
                            && !INTEGER_TYPES.contains(raw)
                            && !Set.of(Boolean.class, String.class, Optional.class).contains(raw);
        };
    }

    private static boolean mayBeArgument(ValueTree value, Type container, int index) {
        return !(container instanceof ParameterizedType type)
                || index >= type.getActualTypeArguments().length
                || mayHaveType(value, type.getActualTypeArguments()[index]);
    }
}
