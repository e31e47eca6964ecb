package dev.ironwright.protocols.internal.collect;

import java.util.Set;
import java.util.stream.Stream;

/// A list with symbolic contents, for which a search is far cheaper than an iteration.
public interface SearchableList extends ObservedList {

    /// Collects the comparable values of a stream of this list, if possible without iterating.
    <T> Set<T> setOf(Stream<T> values);
}
