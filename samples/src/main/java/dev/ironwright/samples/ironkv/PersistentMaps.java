package dev.ironwright.samples.ironkv;

import org.pcollections.TreePMap;

import java.util.Map;

/// Creates immutable sorted maps that share structure, so updates take logarithmic time. They
/// hold a server's tables, which are too large to copy in every step.
final class PersistentMaps {

    private PersistentMaps() {}

    /// Converts a map to a persistent one, unless it already is.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> copyOf(Map<K, V> map) {
        return map instanceof TreePMap<K, V> persistent ? persistent : TreePMap.from(map);
    }
}
