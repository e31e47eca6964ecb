package dev.ironwright.runtime.internal.json;

import dev.ironwright.runtime.internal.machine.Fields;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/// The components and the canonical constructor of a user's record.
public record RecordType(List<Component> components, Constructor<?> constructor) {

    private static final ClassValue<RecordType> BY_CLASS = Fields.cachedByClass(RecordType::read);

    /// A component. It is read from its field, because an accessor may return something else.
    public record Component(String name, Type type, Field field) {}

    public static RecordType of(Class<?> type) {
        return BY_CLASS.get(type);
    }

    private static RecordType read(Class<?> type) {
        try {
            var components = new ArrayList<Component>();
            for (var component : type.getRecordComponents()) {
                var field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                components.add(
                        new Component(component.getName(), component.getGenericType(), field));
            }
            var parameters =
                    components.stream().map(it -> it.field.getType()).toArray(Class<?>[]::new);
            var constructor = type.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return new RecordType(List.copyOf(components), constructor);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a record has fields and a canonical constructor", e);
        }
    }

    /// Calls the constructor, and throws what it throws.
    public Object create(@Nullable Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        }
    }
}
