package dev.ironwright.workbench.trace.model;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.HostNames;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.intervention.HostStatus;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// One row of a trace's step list.
///
/// @param stateIndex the index of the resulting state; 0 is the initial state
/// @param title the action and its arguments
/// @param hostName the acting host, or empty if there is none
/// @param roleIndex the index of the host's role, which selects its colour, or -1
/// @param messageDetail the messages received and sent
/// @param outcome the trace's outcome, on the last row only
/// @param inCycle whether the step is part of an infinite cycle
public record StepRow(
        int stateIndex,
        String title,
        String hostName,
        int roleIndex,
        String messageDetail,
        Optional<DisplayedTrace.TraceOutcome> outcome,
        boolean inCycle) {

    static final String LOSS_TITLE = "Packet lost";

    private record Read(int rowIndex, String message) {}

    private StepRow(
            int stateIndex,
            String title,
            String hostName,
            int roleIndex,
            String messageDetail,
            Optional<DisplayedTrace.TraceOutcome> outcome) {
        this(stateIndex, title, hostName, roleIndex, messageDetail, outcome, false);
    }

    /// Returns the rows of a trace.
    ///
    /// @param outcome the outcome to show on the last row, if any
    public static List<StepRow> rowsOf(
            Trace trace, Instance instance, Optional<DisplayedTrace.TraceOutcome> outcome) {
        var callFormatter = CallFormatter.of(instance);
        int lastStateIndex = trace.length() - 1;
        var noOutcome = Optional.<DisplayedTrace.TraceOutcome>empty();
        var rows = new ArrayList<StepRow>();
        rows.add(
                new StepRow(
                        0,
                        initialTitle(outcome),
                        "",
                        -1,
                        "",
                        lastStateIndex == 0 ? outcome : noOutcome));
        for (int i = 1; i <= lastStateIndex; i++) {
            rows.add(
                    rowForStep(i, trace, callFormatter, i == lastStateIndex ? outcome : noOutcome));
        }
        return rows;
    }

    /// Returns the title of the first state of a trace with this ending.
    public static String initialTitle(Optional<DisplayedTrace.TraceOutcome> outcome) {
        return outcome.filter(it -> it == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE).isPresent()
                ? "Arbitrary state"
                : "Initial state";
    }

    /// Marks the rows in the cycle of a lasso, with notes at the cycle's start and end.
    public static List<StepRow> withCycle(List<StepRow> rows, int cycleStartIndex) {
        int lastStateIndex = rows.size() - 1;
        if (cycleStartIndex == lastStateIndex) {
            return rows.stream()
                    .map(row ->
                            row.stateIndex() == lastStateIndex
                                    ? row.withNote("↻ stutters forever")
                                    : row)
                    .toList();
        }
        return rows.stream()
                .map(row -> row.markedIfInCycle(cycleStartIndex, lastStateIndex))
                .toList();
    }

    /// Adds the notes of a stall to their rows.
    public static List<StepRow> withStall(List<StepRow> rows, StallMarks marks) {
        return Values.map(
                rows,
                row -> {
                    var notes = marks.notesAt(row.stateIndex);
                    return notes.isEmpty() ? row : row.withNote(String.join("\n", notes));
                });
    }

    /// Adds the packets that each step read from its inbox, as the diagram of the trace shows them.
    /// Equal messages from several hosts share a line.
    public static List<StepRow> withPacketsRead(List<StepRow> rows, SequenceDiagram diagram) {
        var sourcesByRead = LinkedHashMultimap.<Read, String>create();
        for (var arrow : diagram.arrows()) {
            if (arrow.outcome() == SequenceDiagram.PacketOutcome.READ) {
                sourcesByRead.put(
                        new Read(arrow.endRow(), arrow.label()),
                        diagram.lanes().get(arrow.senderLane()).name());
            }
        }
        var result = new ArrayList<>(rows);
        for (var read : List.copyOf(sourcesByRead.keySet()).reversed()) {
            var row = result.get(read.rowIndex);
            var sources = HostNames.abbreviate(sourcesByRead.get(read));
            var detail = ("← " + sources + "  " + read.message + "\n" + row.messageDetail).strip();
            result.set(
                    read.rowIndex,
                    new StepRow(
                            row.stateIndex,
                            row.title,
                            row.hostName,
                            row.roleIndex,
                            detail,
                            row.outcome,
                            row.inCycle));
        }
        return result;
    }

    public StepRow withTitle(String newTitle) {
        return new StepRow(
                stateIndex, newTitle, hostName, roleIndex, messageDetail, outcome, inCycle);
    }

    private StepRow markedIfInCycle(int cycleStartIndex, int lastStateIndex) {
        if (stateIndex <= cycleStartIndex) {
            return this;
        }
        var cycleRow =
                new StepRow(stateIndex, title, hostName, roleIndex, messageDetail, outcome, true);
        if (stateIndex == lastStateIndex) {
            return cycleRow.withNote(
                    "↻ back to state "
                            + TraceTree.displayNumber(cycleStartIndex)
                            + ", repeating from state "
                            + TraceTree.displayNumber(cycleStartIndex + 1));
        }
        return stateIndex == cycleStartIndex + 1
                ? cycleRow.withNote("↻ start of the cycle")
                : cycleRow;
    }

    private StepRow withNote(String note) {
        var detailWithNote = messageDetail.isEmpty() ? note : messageDetail + "\n" + note;
        return new StepRow(
                stateIndex, title, hostName, roleIndex, detailWithNote, outcome, inCycle);
    }

    private static StepRow rowForStep(
            int stateIndex,
            Trace trace,
            CallFormatter callFormatter,
            Optional<DisplayedTrace.TraceOutcome> outcome) {
        return switch (trace.transitions().get(stateIndex - 1).step()) {
            case Step.Taken(var host, var action, var receivedPacket, var sentPackets) ->
                    new StepRow(
                            stateIndex,
                            callFormatter.formatCall(action),
                            host.toString(),
                            roleNames(trace).indexOf(host.role()),
                            describeMessages(receivedPacket, sentPackets),
                            outcome);
            case Step.Shared(var action) ->
                    new StepRow(
                            stateIndex,
                            callFormatter.formatCall(action),
                            sharedActionHostLabel(trace),
                            roleNames(trace).size(),
                            "",
                            outcome);
            case Step.Drop(var packet, _) ->
                    new StepRow(
                            stateIndex, LOSS_TITLE, "", -1, describeLostPacket(packet), outcome);
            case Step.Duplicate(var packet, _) ->
                    new StepRow(
                            stateIndex,
                            "Packet duplicated",
                            "",
                            -1,
                            describeLostPacket(packet),
                            outcome);
            case Step.Tick(var host) ->
                    new StepRow(
                            stateIndex,
                            HostStatus.clockText(host, trace.stateAt(stateIndex)),
                            host.toString(),
                            roleNames(trace).indexOf(host.role()),
                            "",
                            outcome);
            case Step.Environmental environmentStep ->
                    new StepRow(stateIndex, environmentStep.words(), "", -1, "", outcome);
        };
    }

    /// Returns the text of the host column for an action that belongs to no host: "shared", or
    /// an empty string if the model has no hosts at all.
    private static String sharedActionHostLabel(Trace trace) {
        return trace.initial().hosts().isEmpty() ? "" : "shared";
    }

    private static List<String> roleNames(Trace trace) {
        return trace.initial().hosts().stream().map(host -> host.id().role()).distinct().toList();
    }

    /// Returns one line for each message that a step received or sent.
    public static String describeMessages(
            Optional<Packet<?>> receivedPacket, List<Packet<?>> sentPackets) {
        var messageLines = new ArrayList<String>();
        receivedPacket.ifPresent(packet ->
                messageLines.add(
                        "← " + packet.source() + "  " + ValueText.formatAsCall(packet.message())));
        sentPackets.stream()
                .collect(
                        Collectors.groupingBy(
                                packet -> ValueText.formatAsCall(packet.message()),
                                LinkedHashMap::new,
                                Collectors.mapping(Packet::destination, Collectors.toList())))
                .forEach((message, destinations) ->
                        messageLines.add("→ " + formatHosts(destinations) + "  " + message));
        return String.join("\n", messageLines);
    }

    /// Formats hosts grouped by role, such as `acceptor0,1,2 learner0`.
    private static String formatHosts(List<HostId> hosts) {
        return hosts.stream()
                .collect(
                        Collectors.groupingBy(
                                HostId::role,
                                LinkedHashMap::new,
                                Collectors.mapping(
                                        host -> String.valueOf(host.index()),
                                        Collectors.joining(","))))
                .entrySet()
                .stream()
                .map(roleEntry -> roleEntry.getKey() + roleEntry.getValue())
                .collect(Collectors.joining(" "));
    }

    public static String describeLostPacket(Packet<?> packet) {
        return "✕ %s from %s to %s"
                .formatted(
                        ValueText.formatAsCall(packet.message()),
                        packet.source(),
                        packet.destination());
    }
}
