package dev.ironwright.diagrams;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.intervention.FaultEvent;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.ScenarioBranch;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.reports.itf.TraceNote;
import dev.ironwright.reports.overview.TraceOverview;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The scenario that an exported page embeds, and whose branches it shows.
///
/// @param scenario names its model as the command line does
/// @param file the page
/// @param summarizer summarizes a branch, given the number of its steps before it lifts the bounds
public record PageScenario(
        Scenario scenario, Path file, BiFunction<Trace, OptionalInt, ModelSummary> summarizer) {

    /// Each branch repeats the states that it shares, so their number decides the size of the page.
    static final int MAX_BRANCHES = 12;

    /// The branches that a page shows, and the number of those that only its scenario has.
    record Branches(List<ExportableTrace> shown, int omittedCount) {}

    /// Returns the paths other than the one with which the page opens. Runs model code.
    Branches branchesBeside(TraceOverview.Subject opening) {
        var branches = ScenarioBranch.allOf(scenario);
        var shown = new ArrayList<ExportableTrace>();
        if (branches.isEmpty()) {
            return new Branches(shown, 0);
        }
        var replayer = new ScenarioReplayer(opening.instance());
        var paths = new ArrayList<>(branches);
        paths.addFirst(new ScenarioBranch(0, scenario));
        var notes = List.<TraceNote>of();
        for (int i = 0; i < paths.size(); i++) {
            if (shown.size() == MAX_BRANCHES) {
                return new Branches(shown, paths.size() - i);
            }
            var path = paths.get(i);
            var replay = replayer.replay(path.scenario());
            if (replay.firstUnsolvedQuestion().isPresent()) {
                // This branch and the later ones may give away the answer.
                return new Branches(shown, paths.size() - Math.max(1, i));
            }
            notes =
                    Stream.concat(
                                    notes.stream()
                                            .filter(it ->
                                                    it.stateIndex() < path.sharedStateCount()),
                                    TraceNote.notesOf(replay).stream())
                            .distinct()
                            .toList();
            toBranch(replay, notes, opening).ifPresent(shown::add);
        }
        return new Branches(shown, 0);
    }

    private Optional<ExportableTrace> toBranch(
            ReplayResult replay, List<TraceNote> notes, TraceOverview.Subject opening) {
        if (replay.trace().isEmpty()) {
            return Optional.empty();
        }
        var trace = replay.trace().get();
        var execution = ManualExecution.of(opening.instance(), trace, replay.scenario());
        int shared = countSharedStates(execution, opening);
        if (shared == trace.length()) {
            return Optional.empty();
        }
        var sequence = SequenceDiagramBuilder.of(execution);
        var title =
                "At state %s: %s (%s%s)"
                        .formatted(
                                TraceTree.displayNumber(shared),
                                describeState(shared, execution, sequence),
                                TextFormat.formatCount(trace.length(), "state"),
                                replay.earlyStop().isPresent() ? "; the rest does not replay" : "");
        return Optional.of(
                ExportableTrace.of(title, List.of(), TraceOverview.Subject.of(execution))
                        .withFullSequence(sequence)
                        .withNotes(notes)
                        .withSummary(() ->
                                summarizer.apply(
                                        trace, replay.scenario().stepCountWithinBounds())));
    }

    private static int countSharedStates(ManualExecution branch, TraceOverview.Subject opening) {
        int count = 0;
        while (count < Math.min(branch.trace().length(), opening.trace().length())) {
            var faults =
                    opening.interventions().isEmpty()
                            ? UserInterventions.NONE
                            : opening.interventions().get(count);
            var other = branch.interventionsByState().get(count);
            if (!branch.trace().stateAt(count).equals(opening.trace().stateAt(count))
                    || !other.stoppedHosts().equals(faults.stoppedHosts())
                    || !other.networkFaults().equals(faults.networkFaults())
                    || !other.droppedPackets().equals(faults.droppedPackets())) {
                break;
            }
            count++;
        }
        return count;
    }

    private static String describeState(
            int stateIndex, ManualExecution execution, SequenceDiagram sequence) {
        var row = sequence.rows().get(stateIndex);
        var host = row.laneIndex() < 0 ? "" : sequence.lanes().get(row.laneIndex()).name() + " ";
        return Stream.concat(
                        Stream.of(host + row.title()),
                        execution.faultEventsAt(stateIndex).stream().map(FaultEvent::description))
                .collect(Collectors.joining("; "));
    }
}
