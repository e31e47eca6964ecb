package dev.ironwright.protocols;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Operations on the immutable, sorted maps of a key-value service. An update takes logarithmic
/// time, and [#sizeOf] takes constant time.
public final class KeyValueTable {

    /// The approximate memory of an entry without its characters.
    public static final long ENTRY_BYTES = 128;

    /// Smaller maps, such as those in a search, are measured on demand.
    private static final int MIN_MEASURED_ENTRIES = 16;

    private KeyValueTable() {}

    /// A map that retains its size. The size is derived, so it is neither stored nor compared.
    private static final class PersistentMeasuredMap extends AbstractMap<String, String> {
        private final TreePMap<String, String> entries;
        private final long bytes;

        PersistentMeasuredMap(TreePMap<String, String> entries, long bytes) {
            this.entries = entries;
            this.bytes = bytes;
        }

        @Override
        public Set<Map.Entry<String, String>> entrySet() {
            return entries.entrySet();
        }

        @Override
        public Set<String> keySet() {
            return entries.keySet();
        }

        @Override
        public int size() {
            return entries.size();
        }

        @Override
        public boolean containsKey(Object key) {
            return entries.containsKey(key);
        }

        @Override
        public @Nullable String get(Object key) {
            return entries.get(key);
        }
    }

    /// Returns an equal table, or the map itself if it is one.
    public static Map<String, String> copyOf(Map<String, String> map) {
        if (map instanceof PersistentMeasuredMap) {
            return map;
        }
        return map.size() < MIN_MEASURED_ENTRIES
                ? treeOf(map)
                : new PersistentMeasuredMap(treeOf(map), sizeOf(map));
    }

    /// Returns the table in which the key has this value, or is absent.
    public static Map<String, String> with(
            Map<String, String> table, String key, Optional<String> value) {
        var before = treeOf(table);
        var oldValue = before.get(key);
        if (Objects.equals(oldValue, value.orElse(null))) {
            return copyOf(table);
        }
        var after = value.isPresent() ? before.plus(key, value.get()) : before.minus(key);
        if (after.size() < MIN_MEASURED_ENTRIES) {
            return after;
        }
        long growth = entrySize(key, value.orElse(null)) - entrySize(key, oldValue);
        return new PersistentMeasuredMap(after, sizeOf(table) + growth);
    }

    /// Returns the table after the updates.
    public static Map<String, String> with(
            Map<String, String> table, List<KeyValueTransaction.Update> updates) {
        var next = table;
        for (var update : updates) {
            next = with(next, update.key(), update.value());
        }
        return next;
    }

    /// Returns the characters of all keys and values, plus [#ENTRY_BYTES] for each key.
    public static long sizeOf(Map<String, String> table) {
        if (table instanceof PersistentMeasuredMap measured) {
            return measured.bytes;
        }
        long bytes = 0;
        for (var entry : table.entrySet()) {
            bytes += entrySize(entry.getKey(), entry.getValue());
        }
        return bytes;
    }

    private static long entrySize(String key, @Nullable String value) {
        return value == null ? 0 : ENTRY_BYTES + key.length() + value.length();
    }

    private static TreePMap<String, String> treeOf(Map<String, String> map) {
        if (map instanceof PersistentMeasuredMap measured) {
            return measured.entries;
        }
        return map instanceof TreePMap<String, String> tree ? tree : TreePMap.from(map);
    }
}
