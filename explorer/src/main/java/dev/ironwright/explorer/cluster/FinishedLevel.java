package dev.ironwright.explorer.cluster;

import java.util.List;
import java.util.Map;

/// The summary of a completed level of a distributed search, stored so that the search can
/// resume after it.
///
/// @param partitions the number of hash partitions
/// @param nanos the elapsed search time
public record FinishedLevel(int partitions, long nanos, List<Merged> merged) {

    /// Returns a copy without the model values, which are stored in a separate file.
    public FinishedLevel withoutValues() {
        return new FinishedLevel(
                partitions, nanos, merged.stream().map(Merged::withoutValues).toList());
    }

    /// Returns the reports of all expansion tasks that contributed to this level.
    public List<Expanded> expanded() {
        return merged.stream().flatMap(each -> each.expanded().stream()).toList();
    }

    /// Returns the number of new states in this level.
    public long found() {
        return merged.stream().mapToLong(Merged::found).sum();
    }

    static Expanded withoutValues(Expanded report) {
        return new Expanded(
                report.process(),
                report.generated(),
                report.cells(),
                report.coverage(),
                report.stopped(),
                report.sightings(),
                Map.of());
    }
}
