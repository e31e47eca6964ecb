package dev.ironwright.samples.ironrsl;

import org.pcollections.TreePMap;

import java.util.Map;

/// Immutable maps that share structure, so updates take logarithmic time. They hold the logs and
/// tables of a server, which are too large to copy in every step.
final class Persistent {

    private Persistent() {}

    /// Converts a map to a persistent one, unless it already is.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> copyOf(Map<K, V> map) {
        return map instanceof TreePMap<K, V> persistent ? persistent : TreePMap.from(map);
    }

    /// The entries from this key on.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> entriesFrom(K first, Map<K, V> map) {
        return copyOf(map).tailMap(first);
    }
}
