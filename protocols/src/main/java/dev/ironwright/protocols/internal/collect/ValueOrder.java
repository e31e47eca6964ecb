package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    private static final ClassValue<List<Field>> FIELDS_BY_CLASS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    var fields = new ArrayList<Field>();
                    for (Class<?> declaringClass = type;
                            declaringClass != null;
                            declaringClass = declaringClass.getSuperclass()) {
                        for (var field : declaringClass.getDeclaredFields()) {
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

    /// A class loader that is told when sorting reads the fields of its objects by reflection.
    public interface ReadObserver {
        void recordAllFieldsRead(Object value);
    }

    private ValueOrder() {}

    /// Returns true if the collection defines its own order, by insertion or by a comparator.
    public static boolean hasOwnOrder(Collection<?> values) {
        return values.spliterator().hasCharacteristics(Spliterator.ORDERED);
    }

    /// Returns true if the collection iterates in this order.
    public static boolean isSorted(Collection<?> values) {
        Object previousValue = null;
        for (var value : values) {
            if (compare(previousValue, value) > 0) {
                return false;
            }
            previousValue = value;
        }
        return true;
    }

    /// Returns the accessible instance fields of a class.
    public static List<Field> fields(Class<?> type) {
        return FIELDS_BY_CLASS.get(type);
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
        var sortedValues = new ArrayList<>(values);
        sortedValues.sort(ValueOrder::compareUnequal);
        return sortedValues;
    }

    /// Compares two elements of a set. Breaks ties by hash code, so that the order of insertion
    /// does not show.
    static int compareUnequal(@Nullable Object left, @Nullable Object right) {
        int order = compare(left, right);
        return order != 0
                ? order
                : Integer.compare(Objects.hashCode(left), Objects.hashCode(right));
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    static int compare(@Nullable Object left, @Nullable Object right) {
        if (left == right) {
            return 0;
        }
        if (left == null || right == null) {
            return left == null ? -1 : 1;
        }
        if (left.getClass() != right.getClass() && comparisonType(left) != comparisonType(right)) {
            int typeNameOrder =
                    comparisonType(left)
                            .getSimpleName()
                            .compareTo(comparisonType(right).getSimpleName());
            return typeNameOrder != 0
                    ? typeNameOrder
                    : comparisonType(left).getName().compareTo(comparisonType(right).getName());
        }
        if (left instanceof Record) {
            return compareFields(left, right);
        }
        if (left instanceof Comparable<?>) {
            return ((Comparable<Object>) left).compareTo(right);
        }
        if (left instanceof Map.Entry<?, ?> typedLeft
                && right instanceof Map.Entry<?, ?> typedRight) {
            int keyOrder = compare(typedLeft.getKey(), typedRight.getKey());
            return keyOrder != 0 ? keyOrder : compare(typedLeft.getValue(), typedRight.getValue());
        }
        if (left instanceof Optional<?> typedLeft && right instanceof Optional<?> typedRight) {
            return compare(typedLeft.orElse(null), typedRight.orElse(null));
        }
        if (left instanceof Collection<?> || left instanceof Map<?, ?>) {
            return Arrays.compare(
                    orderedElements(left), orderedElements(right), ValueOrder::compare);
        }
        // Library classes may cache in their fields, so their text identifies them better.
        return left.getClass().getName().startsWith("com.google.")
                        || fields(left.getClass()).isEmpty()
                ? left.toString().compareTo(right.toString())
                : compareFields(left, right);
    }

    private static Class<?> comparisonType(Object value) {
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

    private static Object[] orderedElements(Object container) {
        Collection<?> values =
                container instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) container;
        return values instanceof List<?> ? values.toArray() : sorted(values).toArray();
    }

    private static int compareFields(Object left, Object right) {
        if (left.getClass().getClassLoader() instanceof ReadObserver observer) {
            observer.recordAllFieldsRead(left);
            observer.recordAllFieldsRead(right);
        }
        for (var field : fields(left.getClass())) {
            int fieldOrder = compare(read(field, left), read(field, right));
            if (fieldOrder != 0) {
                return fieldOrder;
            }
        }
        return 0;
    }
}
