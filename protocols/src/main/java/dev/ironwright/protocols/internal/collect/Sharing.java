package dev.ironwright.protocols.internal.collect;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;

/// Decides which collections share structure with their earlier versions, and makes decoded
/// ones safe to share with an application.
public final class Sharing {

    /// True in the generator's copy. The checker's bytecode lacks the branches that it guards.
    public static final boolean IN_SERVER = false;

    /// Up to this size, an update copies an array.
    private static final int MAX_COPIED_SIZE = 128;

    private Sharing() {}

    /// Returns true if updates of the collection should share structure.
    public static boolean suits(Collection<?> values) {
        return suits(
                values.size(),
                values instanceof PersistentList<?> || values instanceof PersistentSet<?>);
    }

    /// Returns true if updates of the map should share structure.
    public static boolean suits(Map<?, ?> map) {
        return suits(map.size(), map instanceof PersistentMap<?, ?>);
    }

    /// Makes a decoded set immutable. Code digests ignore this call.
    public static <E> NavigableSet<E> frozen(NavigableSet<E> set) {
        return Collections.unmodifiableNavigableSet(set);
    }

    /// Makes a decoded map immutable. Code digests ignore this call.
    public static <K, V> NavigableMap<K, V> frozen(NavigableMap<K, V> map) {
        return Collections.unmodifiableNavigableMap(map);
    }

    private static boolean suits(int size, boolean isPersistent) {
        // With one limit, a collection of about that size would be converted in every step.
        int limit = isPersistent ? MAX_COPIED_SIZE / 2 : MAX_COPIED_SIZE;
        return size > limit && !ValueOrder.HASH_ORDER.isBound();
    }
}
