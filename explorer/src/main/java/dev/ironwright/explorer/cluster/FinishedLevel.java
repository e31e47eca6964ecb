package dev.ironwright.explorer.cluster;

import java.util.List;
import java.util.Map;

/// The summary of a completed level of a distributed search, stored so that the search can
/// resume after it.
///
/// @param partitions the number of hash partitions
/// @param nanos the elapsed search time
public record FinishedLevel(int partitions, long nanos, List<Merged> merged) {

    /// The same without values, which have a file of their own.
    public FinishedLevel withoutValues() {
        return new FinishedLevel(
                partitions, nanos, merged.stream().map(Merged::withoutValues).toList());
    }

    /// Everything that was told by those who found the states.
    public List<Expanded> expanded() {
        return merged.stream().flatMap(each -> each.expanded().stream()).toList();
    }

    /// How many states it has.
    public long found() {
        return merged.stream().mapToLong(Merged::found).sum();
    }

    static Expanded withoutValues(Expanded all) {
        return new Expanded(
                all.process(),
                all.generated(),
                all.cells(),
                all.coverage(),
                all.stopped(),
                all.sightings(),
                Map.of());
    }
}
