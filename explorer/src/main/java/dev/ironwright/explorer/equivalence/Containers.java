package dev.ironwright.explorer.equivalence;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multimap;
import com.google.common.collect.Table;
import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.equivalence.Difference.Elements;
import dev.ironwright.protocols.internal.ImmutableTypes;
import dev.ironwright.protocols.internal.collect.CompactMap;
import dev.ironwright.protocols.internal.collect.CompactSet;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;
import dev.ironwright.protocols.internal.shape.ValueShape;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/// Reads the properties of collections, maps, multimaps and tables that `equals` ignores.
@SuppressWarnings("ReferenceEquality")
final class Containers {

    private static final ClassValue<Set<Class<?>>> PUBLIC_TYPES =
            new ClassValue<>() {
                @Override
                protected Set<Class<?>> computeValue(Class<?> type) {
                    return TypeToken.of(type).getTypes().rawTypes().stream()
                            .filter(it -> Modifier.isPublic(it.getModifiers()))
                            .filter(ImmutableTypes::isContainer)
                            .filter(it -> !it.getSimpleName().startsWith("Abstract"))
                            .filter(it -> !ImmutableTypes.iteratesInValueOrder(it))
                            .collect(ImmutableSet.<Class<?>>toImmutableSet());
                }
            };

    private Containers() {}

    /// Returns the elements, entries or cells of a container, and null for any other value.
    static @Nullable Collection<?> elements(Object value) {
        return switch (value) {
            case Collection<?> collection -> collection;
            case Map<?, ?> map -> map.entrySet();
            case Multimap<?, ?> map -> map.entries();
            case Table<?, ?, ?> table -> table.cellSet();
            default -> null;
        };
    }

    /// Classifies the elements of a set, or the keys of a map or multimap.
    static Elements classifyKeys(Object container, Collection<?> elements) {
        if (elements.isEmpty()) {
            return Elements.TOTALLY_ORDERED;
        }
        Object key = elements.iterator().next();
        if (!(container instanceof Collection<?>) && key instanceof Map.Entry<?, ?> entry) {
            key = entry.getKey();
        }
        return key != null && Elements.isScalar(key.getClass())
                ? Elements.TOTALLY_ORDERED
                : Elements.SAFE_TO_DEDUPLICATE;
    }

    /// Returns true for the results of `List.of`, `Set.of` and `Map.of`, unless the loader has
    /// replaced them. The order of these sets and maps changes with every start of the JVM.
    static boolean isJdkImmutable(Object container) {
        return container.getClass().getName().startsWith("java.util.ImmutableCollections");
    }

    /// Returns true if one container has a random order, and the other has none of its own
    /// either. Symmetry reduction turns the former kind into the latter.
    static boolean differOnlyInRandomOrder(Object first, Object second) {
        return isJdkImmutable(first)
                        && (isJdkImmutable(second)
                                || ImmutableTypes.iteratesInValueOrder(second.getClass()))
                || ImmutableTypes.iteratesInValueOrder(first.getClass()) && isJdkImmutable(second);
    }

    static boolean isSorted(Class<?> type) {
        return SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type);
    }

    /// Returns the comparator of a sorted container, or null if it has none or a natural one.
    static @Nullable Comparator<?> comparator(Object container) {
        return ValueShape.hasCustomOrder(container) ? ValueShape.comparatorOf(container) : null;
    }

    /// Returns true if two classes implement the same public container types.
    static boolean haveSamePublicTypes(Class<?> first, Class<?> second) {
        return PUBLIC_TYPES.get(first).equals(PUBLIC_TYPES.get(second));
    }

    /// Returns true if looking up `null` does not throw.
    static boolean allowsNullLookup(Object container) {
        var backing =
                switch (container) {
                    case CompactSet<?> _, CompactMap<?, ?> _ -> container;
                    case Set<?> set -> StableSet.unordered(set);
                    case Map<?, ?> map -> StableMap.unordered(map);
                    default -> container;
                };
        try {
            // Exceptions are slow, so the most common containers are recognized without one.
            // List.copyOf returns its argument only if that rejects null.
            if (isJdkImmutable(backing)
                    && (!(backing instanceof List<?> list)
                            || list.stream().noneMatch(Objects::isNull)
                                    && List.copyOf(list) == list)) {
                return false;
            }
            var _ =
                    backing instanceof Map<?, ?> map
                            ? map.containsKey(null)
                            : backing instanceof Collection<?> all && all.contains(null);
            return true;
        } catch (NullPointerException _) {
            return false;
        }
    }
}
