package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// A server's large map. It behaves like a [CompactMap], but its updates take logarithmic time.
///
/// The entries are sorted twice: in [ValueOrder] for iteration, and by hash code for lookups,
/// because a key's own `equals` need not agree with that order.
@SuppressWarnings({"serial", "ReferenceEquality"})
public final class PersistentMap<K, V> extends AbstractMap<K, V> implements Serializable {

    private static final long serialVersionUID = 1;

    /// Removing one entry costs about as much as building a map of this many.
    private static final int REMOVAL_COST = 16;

    private final Rope<Hashed<K, V>> byOrder;
    private final Rope<Hashed<K, V>> byHash;
    private final boolean allowsNullLookup;

    /// An entry with the hash code of its key.
    private static final class Hashed<K, V> extends AbstractMap.SimpleImmutableEntry<K, V> {
        final int keyHash;

        Hashed(K key, V value) {
            super(key, value);
            keyHash = key.hashCode();
        }
    }

    private PersistentMap(
            Rope<Hashed<K, V>> byOrder, Rope<Hashed<K, V>> byHash, boolean allowsNullLookup) {
        assert byOrder.size == byHash.size;
        this.byOrder = byOrder;
        this.byHash = byHash;
        this.allowsNullLookup = allowsNullLookup;
    }

    /// Converts a map, unless it has this class.
    @SuppressWarnings("unchecked") // An immutable map is covariant.
    public static <K, V> PersistentMap<K, V> from(Map<? extends K, ? extends V> source) {
        if (source instanceof PersistentMap<?, ?>) {
            return (PersistentMap<K, V>) source;
        }
        var entries = new ArrayList<Hashed<K, V>>(source.size());
        for (var entry : CompactMap.<K, V>copyOf(source).entrySet()) {
            entries.add(new Hashed<>(entry.getKey(), entry.getValue()));
        }
        return ofSorted(entries);
    }

    private static <K, V> PersistentMap<K, V> ofSorted(List<Hashed<K, V>> entries) {
        var hashesAndRanks = new long[entries.size()];
        Arrays.setAll(hashesAndRanks, rank -> (long) entries.get(rank).keyHash << 32 | rank);
        Arrays.sort(hashesAndRanks);
        var byHash = new Object[entries.size()];
        Arrays.setAll(byHash, i -> entries.get((int) hashesAndRanks[i]));
        return new PersistentMap<>(Rope.of(entries.toArray()), Rope.of(byHash), false);
    }

    /// Returns an equal map in which looking up null does not throw, as in a small decoded map.
    PersistentMap<K, V> allowingNullLookup() {
        return new PersistentMap<>(byOrder, byHash, true);
    }

    /// Returns this map with a key added or its value replaced.
    public PersistentMap<K, V> plus(K key, V value) {
        int index = hashIndexOf(key);
        if (index < 0) {
            var added = new Hashed<>(key, value);
            return new PersistentMap<>(
                    byOrder.insert(rankAfter(key), added), byHash.insert(~index, added), false);
        }
        var old = byHash.get(index);
        if (old.getValue() == value) {
            return this;
        }
        var entry = new Hashed<>(old.getKey(), value);
        return new PersistentMap<>(
                byOrder.replace(rankOf(old), entry),
                byHash.replace(index, entry),
                allowsNullLookup);
    }

    /// Returns this map without a key.
    public PersistentMap<K, V> minus(Object key) {
        int index = hashIndexOf(key);
        return index < 0
                ? this
                : new PersistentMap<>(
                        byOrder.remove(rankOf(byHash.get(index))), byHash.remove(index), false);
    }

    /// Returns the entries whose keys satisfy a condition, which is tested in iteration order.
    public PersistentMap<K, V> restrict(Predicate<? super K> condition) {
        var kept = new ArrayList<Hashed<K, V>>();
        var removed = new ArrayList<Hashed<K, V>>();
        for (var entry : byOrder) {
            (condition.test(entry.getKey()) ? kept : removed).add(entry);
        }
        if (removed.size() > kept.size() / REMOVAL_COST) {
            return ofSorted(kept);
        }
        var result = this;
        for (var entry : removed) {
            result = result.minus(entry.getKey());
        }
        return result;
    }

    /// Returns the index of a key in `byHash`, or the complement of the index to insert it at.
    private int hashIndexOf(Object key) {
        int hash = key.hashCode();
        int index = byHash.prefixLength(entry -> entry.keyHash < hash);
        for (; index < size(); index++) {
            var entry = byHash.get(index);
            if (entry.keyHash != hash) {
                break;
            }
            if (key.equals(entry.getKey())) {
                return index;
            }
        }
        return ~index;
    }

    private int rankAfter(K key) {
        return byOrder.prefixLength(entry -> ValueOrder.compareUnequal(key, entry.getKey()) >= 0);
    }

    private int rankOf(Hashed<K, V> entry) {
        int rank = rankAfter(entry.getKey());
        do {
            // Keys may tie. The search wraps around only if a key's compareTo is inconsistent.
            rank = Math.floorMod(rank - 1, size());
        } while (byOrder.get(rank) != entry);
        return rank;
    }

    Map.@Nullable Entry<K, V> find(@Nullable Object key) {
        int index = key == null && allowsNullLookup ? -1 : hashIndexOf(Objects.requireNonNull(key));
        return index < 0 ? null : byHash.get(index);
    }

    private boolean hasEntry(Map.Entry<?, ?> entry) {
        return entry.getKey() != null
                && entry.getValue() != null
                && entry.getValue().equals(get(entry.getKey()));
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        var entry = find(key);
        return entry == null ? null : entry.getValue();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return find(key) != null;
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return value == null ? containsKey(null) : super.containsValue(value);
    }

    @Override
    public int size() {
        return byOrder.size;
    }

    @Override
    public PersistentSet<K> keySet() {
        return new PersistentSet<>(from(this));
    }

    Iterator<K> keyIterator() {
        return super.keySet().iterator();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            @SuppressWarnings("unchecked") // An iterator is covariant.
            public Iterator<Map.Entry<K, V>> iterator() {
                return (Iterator<Map.Entry<K, V>>) (Iterator<?>) byOrder.iterator();
            }

            @Override
            public int size() {
                return byOrder.size;
            }

            @Override
            public boolean contains(@Nullable Object element) {
                return element instanceof Map.Entry<?, ?> entry && hasEntry(entry);
            }
        };
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    boolean hasSameKeys(PersistentMap<?, ?> other) {
        return byOrder.matches(
                other.byOrder,
                (mine, theirs) -> other.containsKey(mine.getKey()) && containsKey(theirs.getKey()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (other instanceof PersistentMap<?, ?> map) {
            // One direction would be correct, but both stop at the first rank that differs.
            return byOrder.matches(
                    map.byOrder,
                    (mine, theirs) -> map.hasEntry(mine) && containsKey(theirs.getKey()));
        }
        return other instanceof Map<?, ?> map
                && map.size() == size()
                && StableMap.unordered(map).entrySet().stream().allMatch(this::hasEntry);
    }

    @Override
    public int hashCode() {
        return entrySet().hashCode();
    }

    private Object writeReplace() {
        return CompactMap.copyOf(this);
    }
}
