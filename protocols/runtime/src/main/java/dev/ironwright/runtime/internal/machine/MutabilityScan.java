package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.Nullable;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds out whether a reader of a host's value could modify a collection in it.
///
/// Declared types exclude most of a state. In the rest, the scan follows the nodes of persistent
/// collections and caches its results, so a later version costs time only for its new nodes. It is
/// not thread-safe.
final class MutabilityScan {

    private static final String SUPPORT_CLASS = ".*\\.runtime\\.\\w*";

    private static final Pattern TREE_CLASS =
            Pattern.compile(
                    "org\\.pcollections\\..*|"
                            + SUPPORT_CLASS
                            + "(Persistent(List|Set|Map)|Rope\\$\\w+)");

    private static final Pattern READ_ONLY_CLASS =
            Pattern.compile(
                    "java\\.util\\.(ImmutableCollections|Collections\\$(Unmodifiable|Empty|Singleton)).*"
                        + "|com\\.google\\.common\\.collect\\.\\w*Immutable.*|"
                            + (SUPPORT_CLASS + "Compact(Set|Map)|")
                            + TREE_CLASS.pattern());

    /// A result is cached if it took this many visits.
    private static final int MIN_CACHED_VISITS = 32;

    private static final ClassValue<Boolean> IS_MUTABLE =
            Fields.cachedByClass(type ->
                    isContainer(type) && !READ_ONLY_CLASS.matcher(type.getName()).matches());

    private static final ClassValue<List<Part>> PARTS =
            Fields.cachedByClass(MutabilityScan::findParts);

    private final Set<Object> readOnlyValues = new HashSet<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
    private long visitCount;

    /// A field that may lead to a collection.
    ///
    /// @param isFlat whether it is a collection whose elements contain no others
    private record Part(Field field, boolean isFlat) {}

    /// Identifies an object without keeping it alive.
    private static final class Identity extends WeakReference<Object> {
        private final int hash;

        Identity(Object value, @Nullable ReferenceQueue<Object> queue) {
            super(value, queue);
            hash = System.identityHashCode(value);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Identity it && hash == it.hash && refersTo(it.get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    static boolean isMutableCollection(@Nullable Object value) {
        return value != null && IS_MUTABLE.get(value.getClass());
    }

    boolean isReadOnly(@Nullable Object value) {
        long visitsAtStart = ++visitCount;
        if (value == null || isMutableCollection(value)) {
            return value == null;
        }
        var parts = PARTS.get(value.getClass());
        Collection<?> elements = parts.isEmpty() ? elementsOf(value) : List.of();
        if (parts.isEmpty() && elements.isEmpty()
                || readOnlyValues.contains(new Identity(value, null))) {
            return true;
        }
        for (var part : parts) {
            var child = Fields.read(part.field, value);
            if (part.isFlat ? isMutableCollection(child) : !isReadOnly(child)) {
                return false;
            }
        }
        for (var element : elements) {
            if (!isReadOnly(element)) {
                return false;
            }
        }
        if (visitCount - visitsAtStart >= MIN_CACHED_VISITS) {
            visitCount = visitsAtStart;
            cache(value);
        }
        return true;
    }

    private void cache(Object value) {
        for (var stale = collected.poll(); stale != null; stale = collected.poll()) {
            readOnlyValues.remove(stale);
        }
        readOnlyValues.add(new Identity(value, collected));
    }

    private static Collection<?> elementsOf(Object value) {
        return switch (value) {
            case Collection<?> it -> it;
            case Map<?, ?> it -> it.entrySet();
            case Map.Entry<?, ?> it -> Arrays.asList(it.getKey(), it.getValue());
            case Optional<?> it when it.isPresent() -> List.of(it.get());
            case Object[] it -> Arrays.asList(it);
            default -> List.of();
        };
    }

    private static List<Part> findParts(Class<?> type) {
        boolean isTree = TREE_CLASS.matcher(type.getName()).matches();
        var parts = new ArrayList<Part>();
        for (var field : isTree || type.isRecord() ? type.getDeclaredFields() : new Field[0]) {
            // A tree's other fields are caches, which may refer back to it.
            boolean isContent =
                    Modifier.isFinal(field.getModifiers())
                            && !Modifier.isStatic(field.getModifiers());
            boolean isRelevant =
                    isTree
                            ? !field.getType().isPrimitive()
                            : mayContainCollection(field.getGenericType());
            if (isContent && isRelevant && field.trySetAccessible()) {
                parts.add(new Part(field, !isTree && isFlat(field.getGenericType())));
            }
        }
        return List.copyOf(parts);
    }

    /// Returns true for a collection type whose elements contain no collections.
    static boolean isFlat(Type type) {
        return type instanceof ParameterizedType it
                && isContainer((Class<?>) it.getRawType())
                && Stream.of(it.getActualTypeArguments())
                        .noneMatch(MutabilityScan::mayContainCollection);
    }

    /// Returns false also for an open interface, such as that of a state machine.
    static boolean mayContainCollection(Type type) {
        return mayContainCollection(type, new HashSet<>());
    }

    private static boolean mayContainCollection(Type type, Set<Type> visited) {
        boolean isKnown = type instanceof Class<?> || type instanceof ParameterizedType;
        return !isKnown
                || type.equals(Object.class)
                || type instanceof Class<?> raw && isContainer(raw)
                || visited.add(type)
                        && MachineFinder.typesIn(type)
                                .anyMatch(it -> mayContainCollection(it, visited));
    }

    private static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }
}
