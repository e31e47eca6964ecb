package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Reads the fields of users' objects.
public final class Fields {

    private static final Set<Class<?>> ROOT_CLASSES =
            Set.of(Object.class, Record.class, Enum.class);

    private static final ClassValue<Optional<List<Field>>> FIELDS = cachedByClass(Fields::find);

    private Fields() {}

    public static <T> ClassValue<T> cachedByClass(Function<Class<?>, T> function) {
        return new ClassValue<>() {
            @Override
            protected T computeValue(Class<?> type) {
                return function.apply(type);
            }
        };
    }

    /// Returns the instance fields of a class, including inherited ones. The result is empty for
    /// arrays, and for classes with inaccessible fields, such as those of the JDK.
    static Optional<List<Field>> of(Class<?> type) {
        return FIELDS.get(type);
    }

    private static Optional<List<Field>> find(Class<?> type) {
        var fields = new ArrayList<Field>();
        for (var it = type; it != null && !ROOT_CLASSES.contains(it); it = it.getSuperclass()) {
            fields.addAll(List.of(it.getDeclaredFields()));
        }
        fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
        boolean isReadable = !type.isArray() && fields.stream().allMatch(Field::trySetAccessible);
        return isReadable ? Optional.of(List.copyOf(fields)) : Optional.empty();
    }

    public static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
