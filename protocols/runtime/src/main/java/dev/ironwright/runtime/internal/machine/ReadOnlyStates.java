package dev.ironwright.runtime.internal.machine;

import dev.ironwright.runtime.internal.io.LargeStack;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Gives an application a host's states, through which it cannot modify the host.
///
/// That is usually the state itself. But a model may store a mutable collection that it never
/// modifies, such as an `ArrayList`. The application then gets an unmodifiable view of it, inside
/// copies of the enclosing values. State machines are never copied.
@SuppressWarnings("ReferenceEquality")
public final class ReadOnlyStates<S extends Record> {

    private final MutabilityScan scan = new MutabilityScan();
    private final Map<Type, Protection> protectionsByType = new HashMap<>();
    private @Nullable S lastState;
    private @Nullable S lastResult;

    /// The most that the values of a declared type can need.
    private enum Protection {
        NONE,
        VIEW,
        DEEP
    }

    /// Returns the state, or an equal one whose collections are unmodifiable.
    @SuppressWarnings("unchecked")
    public synchronized S of(S state) {
        if (state != lastState) {
            try {
                lastResult =
                        (S)
                                LargeStack.call(() ->
                                        Objects.requireNonNull(protect(state, state.getClass())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            lastState = state;
        }
        return Objects.requireNonNull(lastResult);
    }

    private @Nullable Object protect(@Nullable Object value, Type type) {
        if (value == null) {
            return null;
        }
        return switch (protectionsByType.computeIfAbsent(type, ReadOnlyStates::protectionOf)) {
            case NONE -> value;
            case VIEW -> MutabilityScan.isMutableCollection(value) ? viewOf(value) : value;
            case DEEP -> scan.isReadOnly(value) ? value : rebuild(value, type);
        };
    }

    private static Protection protectionOf(Type type) {
        if (!MutabilityScan.mayContainCollection(type)) {
            return Protection.NONE;
        }
        if (type instanceof ParameterizedType it && isLibraryClass((Class<?>) it.getRawType())) {
            return Protection.NONE; // The runtime cannot create another instance.
        }
        return MutabilityScan.isFlat(type) ? Protection.VIEW : Protection.DEEP;
    }

    private static boolean isLibraryClass(Class<?> type) {
        return type.getName().startsWith("com.google.common.")
                || type.getName().startsWith("org.pcollections.");
    }

    private Object rebuild(Object value, Type type) {
        if (isLibraryClass(value.getClass()) && !(type instanceof ParameterizedType)) {
            return value; // A type variable may stand for the library's type.
        }
        return switch (value) {
            case Record it -> copyRecord(it);
            case Optional<?> it -> it.map(content -> protect(content, argument(type, 0)));
            case SortedSet<?> it -> copyInto(new TreeSet<>(), it, type);
            case Set<?> it -> copyInto(new LinkedHashSet<>(), it, type);
            case Collection<?> it -> copyInto(new ArrayList<>(), it, type);
            case SortedMap<?, ?> it -> copyInto(new TreeMap<>(), it, type);
            case Map<?, ?> it -> copyInto(new LinkedHashMap<>(), it, type);
            default -> value;
        };
    }

    private Object copyInto(Collection<@Nullable Object> copy, Collection<?> source, Type type) {
        var elementType = argument(type, 0);
        source.forEach(element -> copy.add(protect(element, elementType)));
        return viewOf(copy);
    }

    private Object copyInto(
            Map<@Nullable Object, @Nullable Object> copy, Map<?, ?> source, Type type) {
        var keyType = argument(type, 0);
        var valueType = argument(type, 1);
        source.forEach((key, value) -> copy.put(protect(key, keyType), protect(value, valueType)));
        return viewOf(copy);
    }

    private Object copyRecord(Record record) {
        var type = record.getClass();
        var components = type.getRecordComponents();
        var classes = new Class<?>[components.length];
        var values = new ArrayList<@Nullable Object>();
        try {
            for (int i = 0; i < components.length; i++) {
                var field = type.getDeclaredField(components[i].getName());
                field.setAccessible(true);
                classes[i] = field.getType();
                values.add(protect(field.get(record), field.getGenericType()));
            }
            var constructor = type.getDeclaredConstructor(classes);
            constructor.setAccessible(true);
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy the record " + type.getName(), e);
        }
    }

    private static Type argument(Type type, int index) {
        return type instanceof ParameterizedType it
                ? it.getActualTypeArguments()[index]
                : Object.class;
    }

    private static Object viewOf(Object container) {
        return switch (container) {
            case List<?> it -> Collections.unmodifiableList(it);
            case NavigableSet<?> it -> Collections.unmodifiableNavigableSet(it);
            case SortedSet<?> it -> Collections.unmodifiableSortedSet(it);
            case SequencedSet<?> it -> Collections.unmodifiableSequencedSet(it);
            case Set<?> it -> Collections.unmodifiableSet(it);
            case NavigableMap<?, ?> it -> Collections.unmodifiableNavigableMap(it);
            case SortedMap<?, ?> it -> Collections.unmodifiableSortedMap(it);
            case Map<?, ?> it -> Collections.unmodifiableMap(it);
            default -> ((Collection<?>) container).stream().toList();
        };
    }
}
