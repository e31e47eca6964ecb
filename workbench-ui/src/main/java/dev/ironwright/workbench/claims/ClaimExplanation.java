package dev.ironwright.workbench.claims;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.run.ControlWording;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// Computes the explanation of one claim's status in the background.
final class ClaimExplanation {

    private final BackgroundJob<Void> job;
    private final ReadOnlyObjectWrapper<List<ReportLine>> lines =
            new ReadOnlyObjectWrapper<>(List.of());
    private Optional<ClaimRow> explainedRow = Optional.empty();

    ClaimExplanation(Threads threads) {
        job = new BackgroundJob<>(threads);
    }

    ReadOnlyObjectProperty<List<ReportLine>> linesProperty() {
        return lines.getReadOnlyProperty();
    }

    void clear() {
        job.discardRun();
        explainedRow = Optional.empty();
        lines.set(List.of());
    }

    /// @param latestFinding the claim's latest search, even if that is outdated
    /// @param isSameVersion whether that search was of the current source
    void explain(ClaimRow row, ClaimFinding latestFinding, boolean isSameVersion) {
        if (!explainedRow.equals(Optional.of(row))) {
            clear();
            explainedRow = Optional.of(row);
            var finding =
                    isSameVersion || row.outdatedStatus().isPresent()
                            ? latestFinding
                            : row.finding();
            job.start(() -> ControlWording.during(() -> linesOf(row, finding)), lines::set);
        }
    }

    private static List<ReportLine> linesOf(ClaimRow row, ClaimFinding latestFinding) {
        if (row.outdatedStatus().isEmpty()) {
            // A violation stays current when the settings change, and so does its trace.
            boolean isSameViolation =
                    row.status().verdict() == ClaimVerdict.VIOLATED
                            && row.status().summary().equals(latestFinding.status().summary());
            return isSameViolation
                    ? latestFinding.explanationLines(row.name(), latestFinding.status())
                    : row.finding().explanationLines(row.name(), row.status());
        }
        var earlier = row.outdatedStatus().get();
        return Values.prepend(
                ReportLine.of(
                        ReportLine.Style.CAUTION,
                        "Outdated: " + earlier.summary() + ", before your last changes."),
                Values.map(
                        latestFinding.explanationLines(row.name(), earlier),
                        ReportLine::asOutdated));
    }
}
