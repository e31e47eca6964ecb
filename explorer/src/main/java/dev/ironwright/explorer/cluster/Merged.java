package dev.ironwright.explorer.cluster;

import java.util.List;

/// The result of merging one partition of the next level in a distributed search.
///
/// Uses JDK collections, because Spark's version of Guava cannot deserialize this version's
/// arrays.
///
/// @param found the number of new states
/// @param byAction the number of new states per action, preceded by the number that no action
///   produced
/// @param leftOut the number of states pruned per constraint
/// @param bytes the size of the files written
/// @param expanded the reports of the expansion tasks
public record Merged(
        long found, List<Long> byAction, List<Long> leftOut, long bytes, List<Expanded> expanded) {

    Merged withoutModelValues() {
        return new Merged(
                found,
                byAction,
                leftOut,
                bytes,
                expanded.stream().map(FinishedLevel::withoutModelValues).toList());
    }
}
