package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/// An immutable map that iterates in the [ValueOrder] of its keys.
///
/// Each value is stored at the position of its key in a [CompactSet]. Maps that differ only in
/// their values share that set, with its order and hash table. `hashCode` is not cached, because
/// the values of a map may be mutable.
@SuppressWarnings({"serial", "ReferenceEquality"})
public final class CompactMap<K, V> extends AbstractMap<K, V> implements Serializable {

    private static final long serialVersionUID = 1;

    private final CompactSet<K> keys;
    private final Object[] valuesByPosition;
    private CompactSet.@Nullable HashSum cachedHashSum;

    private CompactMap(
            CompactSet<K> keys, Object[] valuesByPosition, CompactSet.@Nullable HashSum hashSum) {
        assert keys.size() == valuesByPosition.length;
        this.keys = keys;
        this.valuesByPosition = valuesByPosition;
        cachedHashSum = hashSum;
    }

    /// Returns the entries of a map.
    ///
    /// @throws NullPointerException if a key or value is null
    @SuppressWarnings("unchecked") // An immutable map is covariant.
    public static <K, V> CompactMap<K, V> copyOf(Map<? extends K, ? extends V> source) {
        if (source instanceof CompactMap<?, ?> map) {
            return (CompactMap<K, V>) map;
        }
        var entries = StableMap.unordered(source);
        // Other maps may hold equal keys, which Map.copyOf rejects.
        return ofDistinctKeys(
                source instanceof StableHashMap<?, ?> ? entries : Map.copyOf(entries), false);
    }

    static <K, V> CompactMap<K, V> ofDistinctKeys(
            Map<? extends K, ? extends V> source, boolean allowsNullLookup) {
        var keys = new Object[source.size()];
        var values = new Object[keys.length];
        int position = 0;
        for (var entry : source.entrySet()) {
            keys[position] = Objects.requireNonNull(entry.getKey());
            values[position++] = Objects.requireNonNull(entry.getValue());
        }
        return new CompactMap<>(new CompactSet<>(keys, allowsNullLookup), values, null);
    }

    /// Returns the map from each key to the result of a function, which is applied in iteration
    /// order.
    public static <K, V> CompactMap<K, V> of(
            CompactSet<K> keys, Function<? super K, ? extends V> function) {
        var values = new Object[keys.size()];
        keys.iterator(position -> position)
                .forEachRemaining(position ->
                        values[position] =
                                Objects.requireNonNull(function.apply(keys.elementAt(position))));
        return new CompactMap<>(keys, values, null);
    }

    /// Returns this map with a key added or its value replaced.
    public CompactMap<K, V> plus(K key, V value) {
        int position = keys.positionOf(key);
        if (position >= 0 && valuesByPosition[position] == value) {
            return this;
        }
        var newValues = Arrays.copyOf(valuesByPosition, size() + (position < 0 ? 1 : 0));
        newValues[position < 0 ? size() : position] = Objects.requireNonNull(value);
        return new CompactMap<>(
                position < 0 ? keys.plusAbsent(key) : keys, newValues, cachedHashSum);
    }

    /// Returns this map without a key.
    public CompactMap<K, V> minus(Object key) {
        int position = keys.positionOf(key);
        return position < 0
                ? this
                : new CompactMap<>(
                        keys.withoutPosition(position),
                        CompactSet.without(valuesByPosition, position),
                        null);
    }

    /// Like [CompactSet#sumOfHashes], for a function of a key and its value.
    public long sumOfHashes(
            Object function, @Nullable Object context, ToLongBiFunction<Object, Object> hash) {
        var cached = cachedHashSum;
        long sum = 0;
        int position = 0;
        if (cached != null && cached.isFor(function, context)) {
            var hashedValues = cached.hashedValues();
            if (hashedValues == valuesByPosition) {
                return cached.sum();
            }
            for (sum = cached.sum(); position < hashedValues.length; position++) {
                if (hashedValues[position] != valuesByPosition[position]) {
                    var key = keys.elementAt(position);
                    sum -= hash.applyAsLong(key, hashedValues[position]);
                    sum += hash.applyAsLong(key, valuesByPosition[position]);
                }
            }
        }
        for (; position < valuesByPosition.length; position++) {
            sum += hash.applyAsLong(keys.elementAt(position), valuesByPosition[position]);
        }
        cachedHashSum = new CompactSet.HashSum(function, context, valuesByPosition, sum);
        return sum;
    }

    @SuppressWarnings("unchecked")
    private V valueAt(int position) {
        return (V) valuesByPosition[position];
    }

    private Map.Entry<K, V> entryAt(int position) {
        return Map.entry(keys.elementAt(position), valueAt(position));
    }

    /// Returns a view that iterates by position.
    Map<K, V> unordered() {
        return new AbstractMap<>() {
            @Override
            public Set<Map.Entry<K, V>> entrySet() {
                return new ImmutableEntrySet(false);
            }

            @Override
            public boolean containsKey(@Nullable Object key) {
                return keys.contains(key);
            }

            @Override
            public @Nullable V get(@Nullable Object key) {
                return CompactMap.this.get(key);
            }
        };
    }

    private final class ImmutableEntrySet extends AbstractSet<Map.Entry<K, V>> {
        private final boolean isSorted;

        ImmutableEntrySet(boolean isSorted) {
            this.isSorted = isSorted;
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            if (isSorted) {
                return keys.iterator(CompactMap.this::entryAt);
            }
            return new Iterator<>() {
                private int position;

                @Override
                public boolean hasNext() {
                    return position < valuesByPosition.length;
                }

                @Override
                public Map.Entry<K, V> next() {
                    return entryAt(position++);
                }
            };
        }

        @Override
        public int size() {
            return valuesByPosition.length;
        }

        @Override
        public boolean contains(@Nullable Object element) {
            return element instanceof Map.Entry<?, ?> entry
                    && hasEntry(entry.getKey(), entry.getValue());
        }
    }

    private boolean hasEntry(@Nullable Object key, @Nullable Object value) {
        return key != null && value != null && value.equals(get(key));
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new ImmutableEntrySet(true);
    }

    @Override
    public CompactSet<K> keySet() {
        return keys;
    }

    @Override
    public Collection<V> values() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<V> iterator() {
                return keys.iterator(CompactMap.this::valueAt);
            }

            @Override
            public int size() {
                return valuesByPosition.length;
            }

            @Override
            public boolean contains(@Nullable Object value) {
                return containsValue(value);
            }
        };
    }

    @Override
    public int size() {
        return valuesByPosition.length;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return keys.contains(key);
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        // A lookup of null fails or succeeds as it does for keys.
        return value == null
                ? keys.contains(null)
                : Arrays.asList(valuesByPosition).contains(value);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        int position = keys.positionOf(key);
        return position < 0 ? null : valueAt(position);
    }

    @Override
    public V getOrDefault(@Nullable Object key, V defaultValue) {
        int position = keys.positionOf(key);
        return position < 0 ? defaultValue : valueAt(position);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof Map<?, ?> map) || map.size() != size()) {
            return false;
        }
        if (map instanceof CompactMap<?, ?> compact && compact.keys == keys) {
            return Arrays.equals(valuesByPosition, compact.valuesByPosition);
        }
        for (var entry : StableMap.unordered(map).entrySet()) {
            if (!hasEntry(entry.getKey(), entry.getValue())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (int position = 0; position < valuesByPosition.length; position++) {
            hash += keys.elementAt(position).hashCode() ^ valuesByPosition[position].hashCode();
        }
        return hash;
    }

    private Object writeReplace() {
        return new StableMap<>(new LinkedHashMap<>(unordered()), true);
    }
}
