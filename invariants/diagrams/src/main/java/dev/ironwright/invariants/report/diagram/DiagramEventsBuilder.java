package dev.ironwright.invariants.report.diagram;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.intervention.ManualExecution;
import dev.ironwright.invariants.intervention.NetworkFaults;
import dev.ironwright.invariants.intervention.UserInterventions;
import dev.ironwright.invariants.report.Redeliveries;
import dev.ironwright.invariants.report.diagram.DiagramEvents.EventKind;
import dev.ironwright.invariants.report.diagram.DiagramEvents.EventNote;
import dev.ironwright.invariants.report.diagram.DiagramEvents.HostCondition;
import dev.ironwright.invariants.report.diagram.DiagramEvents.LifelineSection;
import dev.ironwright.invariants.report.picture.RoleChange;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/// Finds the faults and role changes of an execution. Lanes are in the order of the hosts.
final class DiagramEventsBuilder {
    private static final List<Colour> GROUP_COLOURS =
            List.of(Colour.TEAL, Colour.ORANGE, Colour.PURPLE, Colour.PINK);

    private DiagramEventsBuilder() {}

    /// Returns the crashes and partitions of the model's own fault model. They are steps, so they
    /// need no notes.
    static DiagramEvents ofModelFaults(Trace trace) {
        return trace.initial().environment().isEmpty()
                ? DiagramEvents.NONE
                : new DiagramEvents(List.of(), findSections(trace, _ -> UserInterventions.NONE));
    }

    /// Returns the events of a trace without injected faults.
    static DiagramEvents of(Trace trace, List<RoleChange> roleChanges) {
        return new DiagramEvents(roleNotes(trace, roleChanges), ofModelFaults(trace).sections());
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
                            change.describe()));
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
        notes.sort(Comparator.comparingInt(EventNote::rowIndex));
        return new DiagramEvents(
                notes, findSections(execution.trace(), execution.interventionsByState()::get));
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
        return new DiagramEvents(notes, events.sections());
    }

    private static List<LifelineSection> findSections(
            Trace trace, IntFunction<UserInterventions> interventionsAt) {
        var states = trace.states();
        var sections = new ArrayList<LifelineSection>();
        for (int laneIndex = 0; laneIndex < trace.initial().hosts().size(); laneIndex++) {
            var host = trace.initial().hosts().get(laneIndex).id();
            var openCondition = Optional.<HostCondition>empty();
            int startRow = 0;
            for (int rowIndex = 0; rowIndex <= states.size(); rowIndex++) {
                var condition =
                        rowIndex == states.size()
                                ? Optional.<HostCondition>empty()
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

    /// Returns the most severe fault that affects a host.
    private static Optional<HostCondition> conditionOf(
            HostId host, GlobalState state, UserInterventions interventions) {
        var networkFaults = interventions.networkFaults();
        int groupIndex = networkFaults.groupIndexOf(host);
        if (state.environment().filter(it -> !it.isUp(host)).isPresent()) {
            return Optional.of(new HostCondition("crashed", Colour.RED));
        }
        if (interventions.stoppedHosts().contains(host)) {
            return Optional.of(new HostCondition("stopped", Colour.RED));
        }
        if (networkFaults.isolatedHosts().contains(host)) {
            return Optional.of(new HostCondition("isolated", Colour.YELLOW));
        }
        if (groupIndex >= 0) {
            return Optional.of(
                    new HostCondition(
                            "group " + NetworkFaults.groupName(groupIndex),
                            GROUP_COLOURS.get(groupIndex % GROUP_COLOURS.size())));
        }
        if (networkFaults.cutLinks().stream()
                .anyMatch(link -> link.source().equals(host) || link.destination().equals(host))) {
            return Optional.of(new HostCondition("link cut", Colour.GRAY));
        }
        return state.environment()
                .filter(it ->
                        state.hosts().stream().anyMatch(sender -> !it.connects(sender.id(), host)))
                .map(_ -> new HostCondition("partitioned", Colour.YELLOW));
    }
}
