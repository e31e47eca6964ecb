package dev.ironwright.explorer.symmetry;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Multimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.Records;

import org.pcollections.ConsPStack;
import org.pcollections.PCollection;
import org.pcollections.PMap;
import org.pcollections.PStack;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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
            case Optional<?> optional -> renameOptional(optional);
            case Collection<?> _, Map<?, ?> _ when !canRebuild(value) -> value;
            case Map<?, ?> map -> renameMap(map);
            case ImmutableTable<?, ?, ?> table -> table(table);
            case Multimap<?, ?> map -> renameMultimap(map);
            case Collection<?> collection -> renameCollection(collection);
            default -> value;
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

    /// Returns true if a collection or map of the same kind can be built from renamed
    /// elements. This is not possible for classes from unsupported third-party libraries.
    private static boolean canRebuild(Object container) {
        return container instanceof PCollection<?>
                || container instanceof PMap<?, ?>
                || !ImmutableTypes.isThirdParty(container.getClass());
    }

    private Object table(ImmutableTable<?, ?, ?> table) {
        var cells = ImmutableTable.builder();
        for (var cell : table.cellSet()) {
            cells.put(apply(cell.getRowKey()), apply(cell.getColumnKey()), apply(cell.getValue()));
        }
        return cells.buildOrThrow();
    }

    private Object renameOptional(Optional<?> optional) {
        if (optional.isEmpty()) {
            return optional;
        }
        var renamedValue = apply(optional.get());
        return renamedValue == optional.get() ? optional : Optional.of(renamedValue);
    }

    private Object renameCollection(Collection<?> values) {
        var renamedElements = new ArrayList<Object>(values.size());
        boolean isUnchanged = true;
        for (var value : values) {
            var renamedValue = apply(value);
            isUnchanged &= renamedValue == value;
            renamedElements.add(renamedValue);
        }
        return isUnchanged ? values : copyOfSameKind(values, renamedElements);
    }

    /// Copies `renamedElements` into an immutable collection of the same kind (such as set or
    /// list) and with the same ordering as `values`.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object copyOfSameKind(Collection<?> values, List<Object> renamedElements) {
        return switch (values) {
            case PStack<?> _ -> ConsPStack.from(renamedElements);
            case PVector<?> _ -> TreePVector.from(renamedElements);
            case PCollection persistent -> persistent.minusAll(persistent).plusAll(renamedElements);
            case ImmutableSortedMultiset<?> sortedCollection ->
                    ImmutableSortedMultiset.copyOf(
                            (java.util.Comparator) sortedCollection.comparator(), renamedElements);
            case ImmutableMultiset<?> _ -> ImmutableMultiset.copyOf(renamedElements);
            case ImmutableSortedSet<?> sortedCollection ->
                    ImmutableSortedSet.copyOf(
                            (java.util.Comparator) sortedCollection.comparator(), renamedElements);
            case ImmutableSet<?> _ -> ImmutableSet.copyOf(renamedElements);
            case SortedSet sortedCollection -> {
                var sortedCopy = new TreeSet<Object>(sortedCollection.comparator());
                sortedCopy.addAll(renamedElements);
                yield Collections.unmodifiableNavigableSet(sortedCopy);
            }
            case Set<?> _ when needsSequencedCopy(values, values) ->
                    Collections.unmodifiableSequencedSet(new LinkedHashSet<>(renamedElements));
            case Set<?> _ when isUnmodifiableView(values) ->
                    Collections.unmodifiableSet(new LinkedHashSet<>(renamedElements));
            case Set<?> _ -> StableSet.copyOf(renamedElements);
            case ImmutableCollection<?> _ -> ImmutableList.copyOf(renamedElements);
            default -> List.copyOf(renamedElements);
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object renameMap(Map<?, ?> originalMap) {
        var renamedEntries = new LinkedHashMap<Object, Object>();
        boolean isUnchanged = true;
        for (var entry : originalMap.entrySet()) {
            var renamedKey = apply(entry.getKey());
            var renamedValue = apply(entry.getValue());
            isUnchanged &= renamedKey == entry.getKey() && renamedValue == entry.getValue();
            renamedEntries.put(renamedKey, renamedValue);
        }
        if (isUnchanged) {
            return originalMap;
        }
        return switch (originalMap) {
            case PMap persistent ->
                    persistent.minusAll(persistent.keySet()).plusAll(renamedEntries);
            case ImmutableSortedMap<?, ?> sortedMap ->
                    ImmutableSortedMap.copyOf(
                            renamedEntries, (java.util.Comparator) sortedMap.comparator());
            case ImmutableBiMap<?, ?> _ -> ImmutableBiMap.copyOf(renamedEntries);
            case ImmutableMap<?, ?> _ -> ImmutableMap.copyOf(renamedEntries);
            case SortedMap sortedMap -> {
                var sortedCopy = new TreeMap<Object, Object>(sortedMap.comparator());
                sortedCopy.putAll(renamedEntries);
                yield Collections.unmodifiableNavigableMap(sortedCopy);
            }
            case Map<?, ?> _ when needsSequencedCopy(originalMap, originalMap.keySet()) ->
                    Collections.unmodifiableSequencedMap(renamedEntries);
            case Map<?, ?> _ when isUnmodifiableView(originalMap) ->
                    Collections.unmodifiableMap(renamedEntries);
            default -> StableMap.copyOf(renamedEntries);
        };
    }

    private Object renameMultimap(Multimap<?, ?> originalMultimap) {
        var renamedEntries =
                originalMultimap.entries().stream()
                        .map(entry -> Map.entry(apply(entry.getKey()), apply(entry.getValue())))
                        .collect(Collectors.toList());
        return originalMultimap instanceof SetMultimap<?, ?>
                ? ImmutableSetMultimap.copyOf(renamedEntries)
                : ImmutableListMultimap.copyOf(renamedEntries);
    }

    /// Returns true if a set or map is sequenced or has its own order. The JDK reports an order for
    /// every set with one element, so that alone does not count.
    private static boolean needsSequencedCopy(Object container, Collection<?> keys) {
        return container instanceof SequencedCollection<?>
                || container instanceof SequencedMap<?, ?>
                || keys.size() > 1
                        && !isUnmodifiableView(container)
                        && ValueOrder.hasOwnOrder(keys);
    }

    /// Returns true if the container is a wrapper from a `Collections.unmodifiable…` method.
    /// The wrapped container may have a defined iteration order that the wrapper does not
    /// report.
    private static boolean isUnmodifiableView(Object container) {
        return container.getClass().getName().startsWith("java.util.Collections$Unmodifiable");
    }
}
