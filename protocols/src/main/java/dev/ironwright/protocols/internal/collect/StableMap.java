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
/// The static methods replace the JDK methods of the same name.
@SuppressWarnings("serial")
public final class StableMap<K, V> extends AbstractMap<K, V> implements Serializable {

    private static final long serialVersionUID = 1;

    private final Map<K, V> map;
    private final boolean immutable;
    private transient @Nullable Set<Map.Entry<K, V>> entries;
    private transient @Nullable Set<K> keys;

    private StableMap(Map<K, V> map, boolean immutable) {
        this.map = map;
        this.immutable = immutable;
    }

    /// Orders a map that never changes.
    public static <K, V> Map<K, V> ordered(Map<K, V> immutableMap) {
        return immutableMap.size() < 2 ? immutableMap : new StableMap<>(immutableMap, true);
    }

    static <K, V> Map<K, V> view(Map<K, V> mutableMap) {
        return new StableMap<>(mutableMap, false);
    }

    /// Returns the entries without the cost of sorting them.
    public static <K, V> Map<K, V> unordered(Map<K, V> source) {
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

    @SuppressWarnings("unchecked") // An immutable map is covariant.
    public static <K, V> Map<K, V> copyOf(Map<? extends K, ? extends V> source) {
        return source instanceof StableMap<?, ?> stableMap && stableMap.immutable
                ? (Map<K, V>) stableMap
                : ordered(Map.copyOf(unordered(source)));
    }

    public static <K, V> Map<K, V> unmodifiableMap(Map<? extends K, ? extends V> source) {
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
        var entryView = entries;
        if (entryView == null) {
            entryView = new StableSet<>(map.entrySet(), immutable);
            entries = entryView;
        }
        return entryView;
    }

    @Override
    public Set<K> keySet() {
        var keyView = keys;
        if (keyView == null) {
            keyView = new StableSet<>(map.keySet(), immutable);
            keys = keyView;
        }
        return keyView;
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
}
