package dev.ironwright.protocols.internal.shape;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SortedMultiset;
import com.google.common.collect.Table;
import com.google.errorprone.annotations.CanIgnoreReturnValue;

import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;
import org.pcollections.PBag;
import org.pcollections.PCollection;
import org.pcollections.PMap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.UnaryOperator;

/// The kind, children and order of a model value, and how to build another value like it. All code
/// that copies or converts values uses this one list of containers.
public enum ValueShape {
    RECORD,
    OPTIONAL,
    LIST,
    SET,
    /// A collection that counts its elements.
    BAG,
    /// The children of a map or multimap alternate between keys and values.
    MAP,
    MULTIMAP,
    /// The children of a table are the row, column and value of each cell.
    TABLE,
    /// A value without children, or of an unknown class.
    ATOM;

    /// The iteration order of a rebuilt set or map that has no order of its own.
    public enum Order {
        /// That of the given children, for a copy that must iterate like the original.
        AS_GIVEN,
        /// That of the children's values, as if the model had built the container.
        BY_VALUE
    }

    private static final ClassValue<ValueShape> SHAPES =
            new ClassValue<>() {
                @Override
                protected ValueShape computeValue(Class<?> type) {
                    return BY_SUPERTYPE.entrySet().stream()
                            .filter(it -> it.getKey().isAssignableFrom(type))
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse(ATOM);
                }
            };

    private static final ClassValue<Boolean> KEEPS_TYPE =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return PCollection.class.isAssignableFrom(type)
                            || PMap.class.isAssignableFrom(type)
                            || !ImmutableTypes.isThirdParty(type);
                }
            };

    private static final ImmutableMap<Class<?>, ValueShape> BY_SUPERTYPE =
            ImmutableMap.of(
                    Record.class,
                    RECORD,
                    Optional.class,
                    OPTIONAL,
                    List.class,
                    LIST,
                    Set.class,
                    SET,
                    Multiset.class,
                    BAG,
                    PBag.class,
                    BAG,
                    Map.class,
                    MAP,
                    Multimap.class,
                    MULTIMAP,
                    Table.class,
                    TABLE);

    public static ValueShape of(Object value) {
        return SHAPES.get(value.getClass());
    }

    /// Returns false for a container of an unknown library, which is rebuilt as one of the JDK.
    public static boolean keepsType(Object container) {
        return KEEPS_TYPE.get(container.getClass());
    }

    /// Returns the comparator that a sorted container reports, and null for any other value.
    public static @Nullable Comparator<?> comparatorOf(Object value) {
        return switch (value) {
            case SortedSet<?> set -> set.comparator();
            case SortedMap<?, ?> map -> map.comparator();
            case SortedMultiset<?> bag -> bag.comparator();
            default -> null;
        };
    }

    /// Returns true for a sorted container whose order is not known to be the natural one.
    public static boolean hasCustomOrder(Object value) {
        var comparator = comparatorOf(value);
        return comparator != null && !NaturalComparators.isNatural(comparator);
    }

    /// Returns a new list of the parts of a value of this shape, in iteration order.
    public List<@Nullable Object> children(Object value) {
        assert of(value) == this;
        var children = new ArrayList<@Nullable Object>();
        switch (this) {
            case RECORD ->
                    Records.components(value.getClass())
                            .forEach(it -> children.add(Records.get(it, value)));
            case OPTIONAL -> ((Optional<?>) value).ifPresent(children::add);
            case LIST, SET, BAG -> ((Collection<?>) value).forEach(children::add);
            case MAP -> addEntries(((Map<?, ?>) value).entrySet(), children);
            case MULTIMAP -> addEntries(((Multimap<?, ?>) value).entries(), children);
            case TABLE ->
                    ((Table<?, ?, ?>) value)
                            .cellSet()
                            .forEach(cell -> {
                                children.add(cell.getRowKey());
                                children.add(cell.getColumnKey());
                                children.add(cell.getValue());
                            });
            case ATOM -> {}
        }
        return children;
    }

    private static void addEntries(
            Collection<? extends Map.Entry<?, ?>> entries, List<@Nullable Object> children) {
        for (var entry : entries) {
            children.add(entry.getKey());
            children.add(entry.getValue());
        }
    }

    /// Applies a function to the children that are not null, and returns true if it replaced any.
    @SuppressWarnings("ReferenceEquality")
    @CanIgnoreReturnValue
    public static boolean replaceAll(
            List<@Nullable Object> children, UnaryOperator<Object> function) {
        boolean changed = false;
        for (int i = 0; i < children.size(); i++) {
            var child = children.get(i);
            if (child != null) {
                var replacement = function.apply(child);
                changed |= replacement != child;
                children.set(i, replacement);
            }
        }
        return changed;
    }

    /// Returns an unmodifiable value of the same type as `value`, with other children. It may keep
    /// their list.
    ///
    /// @param comparator the order of a sorted container, or null for the natural one
    @SuppressWarnings("NullAway") // A child is null only if the original container accepts that.
    public Object rebuild(
            Object value,
            List<@Nullable Object> children,
            @Nullable Comparator<?> comparator,
            Order order) {
        var builder = new ContainerBuilder(children, comparator, order == Order.BY_VALUE);
        return switch (this) {
            case RECORD -> Records.construct(value.getClass(), children.toArray());
            case OPTIONAL ->
                    children.isEmpty() ? Optional.empty() : Optional.of(children.getFirst());
            case LIST -> builder.listLike(value);
            case SET -> builder.setLike((Set<?>) value);
            case BAG -> builder.bagLike(value);
            case MAP -> builder.mapLike((Map<?, ?>) value);
            case MULTIMAP -> builder.multimapLike(value);
            case TABLE -> builder.table();
            case ATOM -> value;
        };
    }
}
