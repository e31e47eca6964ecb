package dev.ironwright.runtime.internal.json;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// The collections and maps that a [ValueReader] can create, by their declared types.
public record Containers(
        Map<Class<?>, Function<List<Object>, ?>> collections,
        Map<Class<?>, Function<Map<Object, Object>, ?>> maps) {

    /// The JDK's types that a message can have.
    public static final Containers JDK =
            new Containers(
                    Map.of(
                            Collection.class, it -> it,
                            SequencedCollection.class, it -> it,
                            List.class, it -> it,
                            Set.class, LinkedHashSet::new,
                            SortedSet.class, Containers::sortedSet,
                            NavigableSet.class, Containers::sortedSet,
                            TreeSet.class, Containers::sortedSet),
                    Map.of(
                            Map.class, LinkedHashMap::new,
                            SortedMap.class, Containers::sortedMap,
                            NavigableMap.class, Containers::sortedMap,
                            TreeMap.class, Containers::sortedMap));

    private static Object sortedSet(List<Object> elements) {
        return new TreeSet<>(elements);
    }

    private static Object sortedMap(Map<Object, Object> entries) {
        return new TreeMap<>(entries);
    }
}
