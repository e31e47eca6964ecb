package dev.ironwright.explorer.cluster;

import java.util.List;
import java.util.Map;

/// The summary of a completed level of a distributed search, stored so that the search can
/// resume after it.
///
/// @param partitionCount the number of hash partitions
/// @param elapsedNanos the elapsed search time
public record FinishedLevel(int partitionCount, long elapsedNanos, List<Merged> mergeResults) {

    /// Returns a copy without the model values, which are stored in a separate file.
    public FinishedLevel withoutModelValues() {
        return new FinishedLevel(
                partitionCount,
                elapsedNanos,
                mergeResults.stream().map(Merged::withoutModelValues).toList());
    }

    /// Returns the reports of all expansion tasks that contributed to this level.
    public List<Expanded> expansionReports() {
        return mergeResults.stream()
                .flatMap(mergeResult -> mergeResult.expanded().stream())
                .toList();
    }

    /// Returns the number of new states in this level.
    public long newStateCount() {
        return mergeResults.stream().mapToLong(Merged::found).sum();
    }

    static Expanded withoutModelValues(Expanded expansionReport) {
        return new Expanded(
                expansionReport.process(),
                expansionReport.generated(),
                expansionReport.cells(),
                expansionReport.coverage(),
                expansionReport.stopped(),
                expansionReport.sightings(),
                Map.of());
    }
}
