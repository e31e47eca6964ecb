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
/// time, and [#bytesOf] and [#sizeOf] take constant time.
public final class KeyValueTable {

    /// The approximate memory of an entry without its characters.
    public static final long ENTRY_BYTES = 128;

    /// Smaller maps, such as those in a search, are measured on demand.
    private static final int MIN_MEASURED_ENTRIES = 16;

    /// Counting bytes reads all text, so a few large entries are not measured on demand either.
    private static final int MIN_MEASURED_SIZE = 4096;

    /// The unpaired surrogates that represent a byte that is not valid UTF-8.
    private static final int FIRST_ESCAPE = 0xDC80;

    private static final int LAST_ESCAPE = 0xDCFF;

    private KeyValueTable() {}

    /// A map that retains its sizes. They are derived, so they are neither stored nor compared.
    private static final class PersistentMeasuredMap extends AbstractMap<String, String> {
        private final TreePMap<String, String> entries;
        private final long characters;
        private final long bytes;

        PersistentMeasuredMap(TreePMap<String, String> entries, long characters, long bytes) {
            this.entries = entries;
            this.characters = characters;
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
        return isSmall(map)
                ? treeOf(map)
                : new PersistentMeasuredMap(treeOf(map), sizeOf(map), bytesOf(map));
    }

    private static boolean isSmall(Map<String, String> map) {
        return map.isEmpty()
                || (map.size() < MIN_MEASURED_ENTRIES && sizeOf(map) < MIN_MEASURED_SIZE);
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
        if (isSmall(after)) {
            return after;
        }
        long growth = entrySize(key, value.orElse(null)) - entrySize(key, oldValue);
        long byteGrowth = entryBytes(key, value.orElse(null)) - entryBytes(key, oldValue);
        return new PersistentMeasuredMap(
                after, sizeOf(table) + growth, bytesOf(table) + byteGrowth);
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

    /// Returns the stored bytes of all keys and values, plus [#ENTRY_BYTES] for each key. Text is
    /// stored as UTF-8, and binary data unchanged.
    public static long bytesOf(Map<String, String> table) {
        if (table instanceof PersistentMeasuredMap measured) {
            return measured.bytes;
        }
        long bytes = 0;
        for (var entry : table.entrySet()) {
            bytes += entryBytes(entry.getKey(), entry.getValue());
        }
        return bytes;
    }

    /// Returns the characters of all keys and values, plus [#ENTRY_BYTES] for each key.
    public static long sizeOf(Map<String, String> table) {
        if (table instanceof PersistentMeasuredMap measured) {
            return measured.characters;
        }
        long characters = 0;
        for (var entry : table.entrySet()) {
            characters += entrySize(entry.getKey(), entry.getValue());
        }
        return characters;
    }

    private static long entryBytes(String key, @Nullable String value) {
        return value == null ? 0 : ENTRY_BYTES + encodedLength(key) + encodedLength(value);
    }

    private static long encodedLength(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            i += Character.charCount(point);
            if (point < 0x80 || (point >= FIRST_ESCAPE && point <= LAST_ESCAPE)) {
                bytes += 1;
            } else if (point < 0x800) {
                bytes += 2;
            } else {
                bytes += Character.isBmpCodePoint(point) ? 3 : 4;
            }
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
