package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// A view of a hash map that iterates in [ValueOrder].
///
/// The static methods replace the JDK methods of the same name. Their immutable results are
/// [CompactMap]s, which are serialized as instances of this class.
@SuppressWarnings("serial")
public final class StableMap<K, V> extends AbstractMap<K, V> implements Serializable {

    private static final long serialVersionUID = 1;

    private final Map<K, V> map;

    /// True only in the serialized form of a [CompactMap].
    private final boolean immutable;

    StableMap(Map<K, V> map, boolean immutable) {
        this.map = map;
        this.immutable = immutable;
    }

    /// Orders a map that never changes.
    public static <K, V> Map<K, V> ordered(Map<K, V> immutableMap) {
        return immutableMap.size() < 2
                ? immutableMap
                : CompactMap.ofDistinctKeys(immutableMap, !StableSet.isJdkImmutable(immutableMap));
    }

    /// Returns the JDK's smaller representation of a map that has nothing to sort.
    public static <K, V> Map<K, V> shrink(CompactMap<K, V> map) {
        return map.size() > 1 ? map : Map.copyOf(map.unordered());
    }

    static <K, V> Map<K, V> view(Map<K, V> mutableMap) {
        return new StableMap<>(mutableMap, false);
    }

    /// Returns the entries without the cost of sorting them.
    public static <K, V> Map<K, V> unordered(Map<K, V> source) {
        if (source instanceof CompactMap<K, V> compactMap) {
            return compactMap.unordered();
        }
        if (source instanceof StableMap<K, V> stableMap) {
            return stableMap.map;
        }
        return source instanceof StableHashMap<K, V> stableMap ? stableMap.inHashOrder() : source;
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <K, V> Map<K, V> ofEntries(Map.Entry<? extends K, ? extends V>... entries) {
        return ordered(Map.ofEntries(entries));
    }

    public static <K, V> Map<K, V> copyOf(Map<? extends K, ? extends V> source) {
        if (Sharing.IN_SERVER && source instanceof PersistentMap<?, ?> && Sharing.suits(source)) {
            return PersistentMap.from(source);
        }
        return source.size() < 2 ? Map.copyOf(unordered(source)) : CompactMap.copyOf(source);
    }

    public static <K, V> Map<K, V> unmodifiableMap(Map<? extends K, ? extends V> source) {
        if (Sharing.IN_SERVER && source instanceof PersistentMap<?, ?>) {
            return PersistentMap.from(source);
        }
        if (source instanceof CompactMap<?, ?>) {
            return CompactMap.copyOf(source);
        }
        return source instanceof StableHashMap<?, ?> || source instanceof StableMap<?, ?>
                ? view(Collections.unmodifiableMap(unordered(source)))
                : Collections.unmodifiableMap(source);
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<? super T, ? extends K> keyMapper,
            Function<? super T, ? extends V> valueMapper) {
        return Collectors.collectingAndThen(
                Collectors.<T, K, V>toMap(keyMapper, valueMapper), StableHashMap::new);
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<? super T, ? extends K> keyMapper,
            Function<? super T, ? extends V> valueMapper,
            BinaryOperator<V> mergeFunction) {
        return Collectors.collectingAndThen(
                Collectors.<T, K, V>toMap(keyMapper, valueMapper, mergeFunction),
                StableHashMap::new);
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(
            Function<? super T, ? extends K> keyMapper,
            Function<? super T, ? extends V> valueMapper) {
        return Collectors.collectingAndThen(
                Collectors.<T, K, V>toUnmodifiableMap(keyMapper, valueMapper), StableMap::ordered);
    }

    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(
            Function<? super T, ? extends K> keyMapper,
            Function<? super T, ? extends V> valueMapper,
            BinaryOperator<V> mergeFunction) {
        return Collectors.collectingAndThen(
                Collectors.<T, K, V>toUnmodifiableMap(keyMapper, valueMapper, mergeFunction),
                StableMap::ordered);
    }

    public static <T, K> Collector<T, ?, Map<K, List<T>>> groupingBy(
            Function<? super T, ? extends K> classifier) {
        return groupingBy(classifier, Collectors.toList());
    }

    public static <T, K, A, D> Collector<T, ?, Map<K, D>> groupingBy(
            Function<? super T, ? extends K> classifier, Collector<? super T, A, D> downstream) {
        return Collectors.groupingBy(classifier, StableHashMap::new, downstream);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return StableSet.view(map.entrySet());
    }

    @Override
    public Set<K> keySet() {
        return StableSet.view(map.keySet());
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return map.containsKey(key);
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return map.containsValue(value);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return map.get(key);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        return map.remove(key);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return map.equals(other instanceof StableMap<?, ?> stableMap ? stableMap.map : other);
    }

    @Override
    public int hashCode() {
        return map.hashCode();
    }

    private Object writeReplace() {
        return new StableMap<>(Collections.unmodifiableMap(new HashMap<>(map)), immutable);
    }

    private Object readResolve() {
        return immutable ? copyOf(map) : this;
    }
}
