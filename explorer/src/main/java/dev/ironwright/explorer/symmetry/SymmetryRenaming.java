package dev.ironwright.explorer.symmetry;

import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Applies a permutation of interchangeable hosts and values recursively to records and
/// collections.
///
/// Unaffected values are returned as they are. So are values of unknown types; the symmetry
/// check detects cases in which that is wrong.
///
/// @param replacements the replacement for each permuted value
/// @param permutedClasses the classes of the permuted values
/// @param boundsClasses the classes of the model's bounds, which are never permuted
@SuppressWarnings("ReferenceEquality") // An unchanged value is returned as the same object.
record SymmetryRenaming(
        Map<Object, Object> replacements,
        Set<Class<?>> permutedClasses,
        Set<Class<?>> boundsClasses,
        CollectionOrder collectionOrder)
        implements UnaryOperator<Object> {

    private static final ClassValue<RecordLayout> RECORD_LAYOUTS =
            new ClassValue<>() {
                @Override
                protected RecordLayout computeValue(Class<?> type) {
                    return RecordLayout.of(type);
                }
            };

    SymmetryRenaming {
        replacements = Map.copyOf(replacements);
        permutedClasses = Set.copyOf(permutedClasses);
        boundsClasses = Set.copyOf(boundsClasses);
    }

    /// Returns the renaming that swaps two hosts or values.
    static SymmetryRenaming swapping(
            Object firstValue,
            Object secondValue,
            Set<Class<?>> boundsClasses,
            CollectionOrder collectionOrder) {
        return new SymmetryRenaming(
                Map.of(firstValue, secondValue, secondValue, firstValue),
                new HashSet<>(List.of(firstValue.getClass(), secondValue.getClass())),
                boundsClasses,
                collectionOrder);
    }

    /// The components and canonical constructor of a record class, cached for rebuilding its
    /// instances.
    private record RecordLayout(
            List<RecordComponent> components, Optional<Constructor<?>> constructor) {

        static RecordLayout of(Class<?> type) {
            if (!type.isRecord()) {
                return new RecordLayout(List.of(), Optional.empty());
            }
            var components = type.getRecordComponents();
            Arrays.stream(components).forEach(c -> c.getAccessor().setAccessible(true));
            return new RecordLayout(List.of(components), Optional.of(Records.constructor(type)));
        }
    }

    /// Returns the value with the permutation applied to all of its parts.
    @Override
    public Object apply(Object value) {
        return switch (value) {
            case Record record -> renameRecord(record);
            case Enum<?> constant -> replacements.getOrDefault(constant, constant);
            default -> renameContainer(value);
        };
    }

    @SuppressWarnings("NullAway") // The record's constructor validates null components.
    private Object renameRecord(Record record) {
        if (permutedClasses.contains(record.getClass()) && replacements.containsKey(record)) {
            return replacements.get(record);
        }
        if (boundsClasses.contains(record.getClass())) {
            return record;
        }
        var layout = RECORD_LAYOUTS.get(record.getClass());
        var renamedComponents = new Object[layout.components.size()];
        boolean isUnchanged = true;
        for (int i = 0; i < renamedComponents.length; i++) {
            var originalComponent = Records.get(layout.components.get(i), record);
            renamedComponents[i] = originalComponent == null ? null : apply(originalComponent);
            isUnchanged &= renamedComponents[i] == originalComponent;
        }
        return isUnchanged
                ? record
                : collectionOrder.restoreOrder(
                        Records.construct(layout.constructor.orElseThrow(), renamedComponents));
    }

    private Object renameContainer(Object value) {
        var shape = ValueShape.of(value);
        if (shape == ValueShape.ATOM || !ValueShape.keepsType(value)) {
            return value;
        }
        var children = shape.children(value);
        return ValueShape.replaceAll(children, this)
                ? shape.rebuild(
                        value, children, ValueShape.comparatorOf(value), ValueShape.Order.BY_VALUE)
                : value;
    }
}
