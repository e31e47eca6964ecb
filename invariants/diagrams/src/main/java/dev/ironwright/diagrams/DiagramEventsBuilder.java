package dev.ironwright.diagrams;

import dev.ironwright.diagrams.DiagramEvents.CutSection;
import dev.ironwright.diagrams.DiagramEvents.EventKind;
import dev.ironwright.diagrams.DiagramEvents.EventNote;
import dev.ironwright.diagrams.DiagramEvents.LifelineSection;
import dev.ironwright.diagrams.picture.RoleChange;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.reports.Redeliveries;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.NetworkCuts;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/// Finds the faults and role changes of an execution. Lanes are in the order of the hosts.
final class DiagramEventsBuilder {

    private DiagramEventsBuilder() {}

    /// Returns the crashes and partitions of the model's own fault model.
    static DiagramEvents ofModelFaults(Trace trace) {
        if (trace.initial().environment().isEmpty()) {
            return DiagramEvents.NONE;
        }
        var sections = findSections(trace, _ -> UserInterventions.NONE);
        return new DiagramEvents(
                statusNotes(trace, sections),
                sections,
                findCuts(trace, _ -> UserInterventions.NONE));
    }

    /// Labels the sections that a step begins. An injected fault has a note across all lanes.
    private static List<EventNote> statusNotes(Trace trace, List<LifelineSection> sections) {
        return sections.stream()
                .filter(it -> it.startRow() > 0)
                .filter(it ->
                        trace.transitions().get(it.startRow() - 1).step()
                                instanceof Step.Environmental)
                .sorted(Comparator.comparingInt(LifelineSection::startRow))
                .map(it ->
                        new EventNote(
                                it.startRow(),
                                it.laneIndex(),
                                EventKind.DOWN,
                                it.condition().text()))
                .toList();
    }

    /// Returns the events of a trace without injected faults.
    static DiagramEvents of(Trace trace, List<RoleChange> roleChanges) {
        var faults = ofModelFaults(trace);
        var notes = new ArrayList<>(roleNotes(trace, roleChanges));
        notes.addAll(faults.notes());
        notes.sort(Comparator.comparingInt(EventNote::rowIndex));
        return faults.withNotes(notes);
    }

    private static List<EventNote> roleNotes(Trace trace, List<RoleChange> roleChanges) {
        var hostIds = trace.initial().hosts().stream().map(At::id).toList();
        var notes = new ArrayList<EventNote>();
        for (var change : roleChanges) {
            notes.add(
                    new EventNote(
                            change.stateIndex(),
                            hostIds.indexOf(change.host()),
                            EventKind.ROLE_CHANGE,
                            change.describe(),
                            "→ " + change.newRole()));
        }
        return notes;
    }

    static DiagramEvents of(ManualExecution execution, List<RoleChange> roleChanges) {
        var notes = new ArrayList<>(roleNotes(execution.trace(), roleChanges));
        for (int stateIndex = 0; stateIndex < execution.trace().length(); stateIndex++) {
            for (var event : execution.faultEventsAt(stateIndex)) {
                notes.add(
                        new EventNote(
                                stateIndex,
                                -1,
                                event.isRecovery() ? EventKind.RECOVERY : EventKind.FAULT,
                                event.description()));
            }
        }
        var sections = findSections(execution.trace(), execution.interventionsByState()::get);
        notes.addAll(statusNotes(execution.trace(), sections));
        notes.sort(Comparator.comparingInt(EventNote::rowIndex));
        return new DiagramEvents(
                notes,
                sections,
                findCuts(execution.trace(), execution.interventionsByState()::get));
    }

    /// Adds a note to each step that receives a duplicate. The trace must omit no step.
    static DiagramEvents withRedeliveries(DiagramEvents events, Trace trace) {
        var hostIds = trace.initial().hosts().stream().map(At::id).toList();
        var notes = new ArrayList<EventNote>();
        for (int rowIndex : Redeliveries.of(trace).keySet()) {
            var step = (Step.Taken) trace.transitions().get(rowIndex - 1).step();
            var messageName = step.received().orElseThrow().message().getClass().getSimpleName();
            notes.add(
                    new EventNote(
                            rowIndex,
                            hostIds.indexOf(step.host()),
                            EventKind.REDELIVERY,
                            messageName + " received again"));
        }
        notes.addAll(events.notes());
        notes.sort(Comparator.comparingInt(EventNote::rowIndex));
        return events.withNotes(notes);
    }

    private static List<LifelineSection> findSections(
            Trace trace, IntFunction<UserInterventions> interventionsAt) {
        var states = trace.states();
        var sections = new ArrayList<LifelineSection>();
        for (int laneIndex = 0; laneIndex < trace.initial().hosts().size(); laneIndex++) {
            var host = trace.initial().hosts().get(laneIndex).id();
            var openCondition = Optional.<HostStatus.Label>empty();
            int startRow = 0;
            for (int rowIndex = 0; rowIndex <= states.size(); rowIndex++) {
                var condition =
                        rowIndex == states.size()
                                ? Optional.<HostStatus.Label>empty()
                                : conditionOf(
                                        host,
                                        states.get(rowIndex),
                                        interventionsAt.apply(rowIndex));
                if (!condition.equals(openCondition)) {
                    if (openCondition.isPresent()) {
                        sections.add(
                                new LifelineSection(
                                        laneIndex, startRow, rowIndex, openCondition.get()));
                    }
                    openCondition = condition;
                    startRow = rowIndex;
                }
            }
        }
        return sections;
    }

    private static List<CutSection> findCuts(
            Trace trace, IntFunction<UserInterventions> interventionsAt) {
        var states = trace.states();
        var sections = new ArrayList<CutSection>();
        int startRow = 0;
        var cuts = NetworkCuts.NONE;
        for (int row = 0; row <= states.size(); row++) {
            var next =
                    row == states.size()
                            ? NetworkCuts.NONE
                            : NetworkCuts.of(states.get(row), interventionsAt.apply(row));
            if (!next.equals(cuts)) {
                if (!cuts.equals(NetworkCuts.NONE)) {
                    sections.add(new CutSection(startRow, row, cuts));
                }
                cuts = next;
                startRow = row;
            }
        }
        return sections;
    }

    /// Returns why a host is down, if it is.
    private static Optional<HostStatus.Label> conditionOf(
            HostId host, GlobalState state, UserInterventions interventions) {
        return HostStatus.outagesOf(host, state, interventions).stream().findFirst();
    }
}
