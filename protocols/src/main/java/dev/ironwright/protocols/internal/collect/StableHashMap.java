package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.Nullable;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/// A `HashMap` that iterates in [ValueOrder]. Lookups, updates and copies do not sort.
@SuppressWarnings("NonApiType") // The factories replace expressions of type HashMap.
public class StableHashMap<K, V> extends HashMap<K, V> {

    private static final long serialVersionUID = 1;

    public StableHashMap() {}

    public StableHashMap(int capacity) {
        super(capacity);
    }

    public StableHashMap(int capacity, float loadFactor) {
        super(capacity, loadFactor);
    }

    public StableHashMap(Map<? extends K, ? extends V> source) {
        super(StableMap.unordered(source));
    }

    public static <K, V> HashMap<K, V> create() {
        return new StableHashMap<>();
    }

    public static <K, V> HashMap<K, V> create(int capacity) {
        return new StableHashMap<>(capacity);
    }

    public static <K, V> HashMap<K, V> create(int capacity, float loadFactor) {
        return new StableHashMap<>(capacity, loadFactor);
    }

    public static <K, V> HashMap<K, V> create(Map<? extends K, ? extends V> source) {
        return new StableHashMap<>(source);
    }

    /// Returns a view that iterates in hash order.
    final Map<K, V> inHashOrder() {
        var entries = super.entrySet();
        return new AbstractMap<>() {
            @Override
            public Set<Map.Entry<K, V>> entrySet() {
                return entries;
            }

            @Override
            public boolean containsKey(@Nullable Object key) {
                return StableHashMap.this.containsKey(key);
            }

            @Override
            public @Nullable V get(@Nullable Object key) {
                return StableHashMap.this.get(key);
            }
        };
    }

    @Override
    public Set<K> keySet() {
        return StableSet.view(super.keySet());
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return StableSet.view(super.entrySet());
    }

    @Override
    public Collection<V> values() {
        return StableMap.view(inHashOrder()).values();
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        entrySet().forEach(entry -> action.accept(entry.getKey(), entry.getValue()));
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        entrySet()
                .forEach(entry -> entry.setValue(function.apply(entry.getKey(), entry.getValue())));
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> otherMap) {
        super.putAll(StableMap.unordered(otherMap));
    }
}
