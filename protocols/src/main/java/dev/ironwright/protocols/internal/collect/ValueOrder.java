package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;

/// An order of values that is the same in every JVM.
///
/// Numbers, strings and enums have their natural order. Records and collections are compared
/// lexicographically. Values of different types are ordered by the simple name of the type.
public final class ValueOrder {
    /// Bound while a server replays a journal from a release that iterated in hash order. The
    /// runtime finds this field by name.
    public static final ScopedValue<Boolean> HASH_ORDER = ScopedValue.newInstance();

    private static final ClassValue<List<Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    var fields = new ArrayList<Field>();
                    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
                        for (var field : each.getDeclaredFields()) {
                            if (!Modifier.isStatic(field.getModifiers())
                                    && !field.isSynthetic()
                                    && field.trySetAccessible()) {
                                fields.add(field);
                            }
                        }
                    }
                    return List.copyOf(fields);
                }
            };

    private ValueOrder() {}

    /// Returns true if the collection defines its own order, by insertion or by a comparator.
    public static boolean hasOwnOrder(Collection<?> values) {
        return values.spliterator().hasCharacteristics(Spliterator.ORDERED);
    }

    /// Returns true if the collection iterates in this order.
    public static boolean isSorted(Collection<?> values) {
        Object previous = null;
        for (var value : values) {
            if (compare(previous, value) > 0) {
                return false;
            }
            previous = value;
        }
        return true;
    }

    /// Returns the accessible instance fields of a class.
    public static List<Field> fields(Class<?> type) {
        return FIELDS.get(type);
    }

    /// Reads an accessible field.
    public static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }

    static <T> List<T> sorted(Collection<T> values) {
        var sorted = new ArrayList<>(values);
        sorted.sort(ValueOrder::compare);
        return sorted;
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    static int compare(@Nullable Object a, @Nullable Object b) {
        if (a == b) {
            return 0;
        }
        if (a == null || b == null) {
            return a == null ? -1 : 1;
        }
        if (a.getClass() != b.getClass() && kind(a) != kind(b)) {
            int byName = kind(a).getSimpleName().compareTo(kind(b).getSimpleName());
            return byName != 0 ? byName : kind(a).getName().compareTo(kind(b).getName());
        }
        if (a instanceof Record) {
            return compareFields(a, b);
        }
        if (a instanceof Comparable<?>) {
            return ((Comparable<Object>) a).compareTo(b);
        }
        if (a instanceof Map.Entry<?, ?> x && b instanceof Map.Entry<?, ?> y) {
            int byKey = compare(x.getKey(), y.getKey());
            return byKey != 0 ? byKey : compare(x.getValue(), y.getValue());
        }
        if (a instanceof Optional<?> x && b instanceof Optional<?> y) {
            return compare(x.orElse(null), y.orElse(null));
        }
        if (a instanceof Collection<?> || a instanceof Map<?, ?>) {
            return Arrays.compare(elements(a), elements(b), ValueOrder::compare);
        }
        // Library classes may cache in their fields, so their text identifies them better.
        return a.getClass().getName().startsWith("com.google.") || fields(a.getClass()).isEmpty()
                ? a.toString().compareTo(b.toString())
                : compareFields(a, b);
    }

    private static Class<?> kind(Object value) {
        return switch (value) {
            case Record _ -> value.getClass();
            case Enum<?> constant -> constant.getDeclaringClass();
            case List<?> _ -> List.class;
            case Collection<?> _ -> Collection.class;
            case Map<?, ?> _ -> Map.class;
            case Map.Entry<?, ?> _ -> Map.Entry.class;
            default -> value.getClass();
        };
    }

    private static Object[] elements(Object container) {
        Collection<?> values =
                container instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) container;
        return values instanceof List<?> ? values.toArray() : sorted(values).toArray();
    }

    private static int compareFields(Object a, Object b) {
        for (var field : fields(a.getClass())) {
            int order = compare(read(field, a), read(field, b));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }
}
