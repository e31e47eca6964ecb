package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Constructs records and reads their components by reflection.
public final class Records {

    private static final ClassValue<Constructor<?>> CONSTRUCTORS =
            new ClassValue<>() {
                @Override
                protected Constructor<?> computeValue(Class<?> type) {
                    return findConstructor(type);
                }
            };

    /// Cached because reflection copies the components on every call.
    private static final ClassValue<List<RecordComponent>> COMPONENTS =
            new ClassValue<>() {
                @Override
                protected List<RecordComponent> computeValue(Class<?> type) {
                    return List.of(type.getRecordComponents());
                }
            };

    private Records() {}

    /// The components of a record, which are quick to read with [#get].
    public static List<RecordComponent> components(Class<?> record) {
        return COMPONENTS.get(record);
    }

    /// The record with these components.
    ///
    /// @throws IllegalArgumentException when its constructor rejects them
    public static <R> R construct(Class<R> record, Object... components) {
        return construct(constructor(record), components);
    }

    /// Calls a record's constructor with these components.
    ///
    /// @throws IllegalArgumentException if the constructor rejects them
    public static <R> R construct(Constructor<R> constructor, Object... components) {
        try {
            return constructor.newInstance(components);
        } catch (InvocationTargetException e) {
            throw BoundsType.rejected(constructor.getDeclaringClass(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate " + constructor.getName(), e);
        }
    }

    /// The canonical constructor of a record.
    @SuppressWarnings("unchecked") // The constructor kept for a class is one of that class.
    public static <R> Constructor<R> constructor(Class<R> record) {
        return (Constructor<R>) CONSTRUCTORS.get(record);
    }

    private static Constructor<?> findConstructor(Class<?> record) {
        var types =
                Arrays.stream(record.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        try {
            var constructor = record.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(record.getName() + " has no canonical constructor", e);
        }
    }

    /// Returns the stored value of a component, which an overridden accessor could hide.
    public static Object get(RecordComponent component, Object record) {
        try {
            for (var field : ValueOrder.fields(component.getDeclaringRecord())) {
                if (field.getName().equals(component.getName())) {
                    return field.get(record);
                }
            }
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot read the record component " + component.getName(), e);
        }
    }

    /// Returns true for the empty value of an [Added] component, which stored formats omit.
    public static boolean isOmitted(RecordComponent component, @Nullable Object value) {
        return value instanceof Map<?, ?> map
                && map.isEmpty()
                && component.isAnnotationPresent(Added.class);
    }
}
