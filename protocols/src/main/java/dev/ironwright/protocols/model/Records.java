package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Added;
import dev.ironwright.protocols.Environment;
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

    private static final ClassValue<Constructor<?>> CANONICAL_CONSTRUCTORS =
            new ClassValue<>() {
                @Override
                protected Constructor<?> computeValue(Class<?> type) {
                    return findConstructor(type);
                }
            };

    /// Cached because reflection copies the components on every call.
    private static final ClassValue<List<RecordComponent>> COMPONENTS_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected List<RecordComponent> computeValue(Class<?> type) {
                    return List.of(type.getRecordComponents());
                }
            };

    private Records() {}

    /// The components of a record, which are quick to read with [#get].
    public static List<RecordComponent> components(Class<?> recordClass) {
        return COMPONENTS_BY_CLASS.get(recordClass);
    }

    /// The record with these components.
    ///
    /// @throws IllegalArgumentException when its constructor rejects them
    public static <R> R construct(Class<R> recordClass, Object... componentValues) {
        return construct(constructor(recordClass), componentValues);
    }

    /// Calls a record's constructor with these components.
    ///
    /// @throws IllegalArgumentException if the constructor rejects them
    public static <R> R construct(Constructor<R> constructor, Object... componentValues) {
        try {
            return constructor.newInstance(componentValues);
        } catch (InvocationTargetException e) {
            throw BoundsType.toRejectionError(constructor.getDeclaringClass(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot instantiate " + constructor.getName(), e);
        }
    }

    /// The canonical constructor of a record.
    @SuppressWarnings("unchecked") // The constructor kept for a class is one of that class.
    public static <R> Constructor<R> constructor(Class<R> recordClass) {
        return (Constructor<R>) CANONICAL_CONSTRUCTORS.get(recordClass);
    }

    private static Constructor<?> findConstructor(Class<?> recordClass) {
        var componentTypes =
                Arrays.stream(recordClass.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        try {
            var constructor = recordClass.getDeclaredConstructor(componentTypes);
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(
                    recordClass.getName() + " has no canonical constructor", e);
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
    /// The only one that is not a map is the budget of resets.
    public static boolean isOmitted(RecordComponent component, @Nullable Object value) {
        boolean isEmpty =
                value instanceof Map<?, ?> map
                        ? map.isEmpty()
                        : component.getDeclaringRecord() == Environment.Budget.class
                                && Integer.valueOf(0).equals(value);
        return isEmpty && component.isAnnotationPresent(Added.class);
    }
}
