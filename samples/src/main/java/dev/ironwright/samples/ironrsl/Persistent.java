package dev.ironwright.samples.ironrsl;

import org.pcollections.TreePMap;

import java.util.List;
import java.util.Map;

/// Helpers for immutable collections. Maps share structure, so updates take logarithmic time.
final class Persistent {

    private Persistent() {}

    /// Converts a map to a persistent one, unless it already is.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> copyOf(Map<K, V> map) {
        return map instanceof TreePMap<K, V> persistent ? persistent : TreePMap.from(map);
    }

    /// Appends a request with a bulk copy, because the list can be long.
    static List<Request> plus(List<Request> requests, Request request) {
        var all = requests.toArray(new Request[requests.size() + 1]);
        all[requests.size()] = request;
        return List.of(all);
    }

    /// The entries from this key on.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> from(K first, Map<K, V> map) {
        var left = copyOf(map);
        while (!left.isEmpty() && left.firstKey().compareTo(first) < 0) {
            left = left.minusFirstEntry();
        }
        return left;
    }
}
