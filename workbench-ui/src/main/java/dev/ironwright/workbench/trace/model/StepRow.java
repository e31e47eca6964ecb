package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// One row of a trace's step list.
///
/// @param index the index of the resulting state; 0 is the initial state
/// @param title the action and its arguments
/// @param host the acting host, or empty if there is none
/// @param role the index of the host's role, which selects its colour, or -1
/// @param detail the messages received and sent
/// @param ending the trace's outcome, on the last row only
/// @param inCycle whether the step is part of an infinite cycle
public record StepRow(
        int index,
        String title,
        String host,
        int role,
        String detail,
        Optional<DisplayedTrace.Ending> ending,
        boolean inCycle) {

    private StepRow(
            int index,
            String title,
            String host,
            int role,
            String detail,
            Optional<DisplayedTrace.Ending> ending) {
        this(index, title, host, role, detail, ending, false);
    }

    /// Returns the rows of a trace.
    ///
    /// @param ending the outcome to show on the last row, if any
    public static List<StepRow> of(
            Trace trace, Instance instance, Optional<DisplayedTrace.Ending> ending) {
        var calls = Calls.of(instance);
        int last = trace.length() - 1;
        var noEnding = Optional.<DisplayedTrace.Ending>empty();
        var rows = new ArrayList<StepRow>();
        rows.add(new StepRow(0, initialTitle(ending), "", -1, "", last == 0 ? ending : noEnding));
        for (int i = 1; i <= last; i++) {
            rows.add(row(i, trace, calls, i == last ? ending : noEnding));
        }
        return rows;
    }

    /// Returns the title of the first state of a trace with this ending.
    public static String initialTitle(Optional<DisplayedTrace.Ending> ending) {
        return ending.filter(it -> it == DisplayedTrace.Ending.NOT_INDUCTIVE).isPresent()
                ? "Arbitrary state"
                : "Initial state";
    }

    /// Marks the rows in the cycle of a lasso, with notes at the cycle's start and end.
    public static List<StepRow> withCycle(List<StepRow> rows, int cycleStart) {
        int last = rows.size() - 1;
        if (cycleStart == last) {
            return rows.stream()
                    .map(row -> row.index() == last ? row.withNote("↻ stutters forever") : row)
                    .toList();
        }
        return rows.stream().map(row -> row.inLoop(cycleStart, last)).toList();
    }

    public StepRow withTitle(String newTitle) {
        return new StepRow(index, newTitle, host, role, detail, ending, inCycle);
    }

    private StepRow inLoop(int cycleStart, int last) {
        if (index <= cycleStart) {
            return this;
        }
        var cycleRow = new StepRow(index, title, host, role, detail, ending, true);
        if (index == last) {
            return cycleRow.withNote(
                    "↻ back to state "
                            + TraceTree.number(cycleStart)
                            + ", repeating from step "
                            + TraceTree.number(cycleStart + 1));
        }
        return index == cycleStart + 1 ? cycleRow.withNote("↻ start of the cycle") : cycleRow;
    }

    private StepRow withNote(String note) {
        var detailWithNote = detail.isEmpty() ? note : detail + "\n" + note;
        return new StepRow(index, title, host, role, detailWithNote, ending, inCycle);
    }

    private static StepRow row(
            int index, Trace trace, Calls calls, Optional<DisplayedTrace.Ending> ending) {
        return switch (trace.transitions().get(index - 1).step()) {
            case Step.Taken(var host, var action, var received, var sent) ->
                    new StepRow(
                            index,
                            calls.text(action),
                            host.toString(),
                            roles(trace).indexOf(host.role()),
                            detail(received, sent),
                            ending);
            case Step.Shared(var action) ->
                    new StepRow(
                            index,
                            calls.text(action),
                            sharedActionHostLabel(trace),
                            roles(trace).size(),
                            "",
                            ending);
            case Step.Drop(var packet, _) ->
                    new StepRow(index, "Packet lost", "", -1, describeLost(packet), ending);
            case Step.Duplicate(var packet, _) ->
                    new StepRow(index, "Packet duplicated", "", -1, describeLost(packet), ending);
            case Step.Environmental environmental ->
                    new StepRow(index, environmental.words(), "", -1, "", ending);
        };
    }

    /// Returns the text of the host column for an action that belongs to no host: "shared", or
    /// an empty string if the model has no hosts at all.
    private static String sharedActionHostLabel(Trace trace) {
        return trace.initial().hosts().isEmpty() ? "" : "shared";
    }

    private static List<String> roles(Trace trace) {
        return trace.initial().hosts().stream().map(host -> host.id().role()).distinct().toList();
    }

    /// Returns one line for each message that a step received or sent.
    public static String detail(Optional<Packet<?>> received, List<Packet<?>> sent) {
        var phrases = new ArrayList<String>();
        received.ifPresent(packet ->
                phrases.add("← " + packet.source() + "  " + ValueText.call(packet.message())));
        sent.stream()
                .collect(
                        Collectors.groupingBy(
                                packet -> ValueText.call(packet.message()),
                                LinkedHashMap::new,
                                Collectors.mapping(Packet::destination, Collectors.toList())))
                .forEach((message, to) -> phrases.add("→ " + formatHosts(to) + "  " + message));
        return String.join("\n", phrases);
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
                .map(role -> role.getKey() + role.getValue())
                .collect(Collectors.joining(" "));
    }

    public static String describeLost(Packet<?> packet) {
        return "✕ %s from %s to %s"
                .formatted(ValueText.call(packet.message()), packet.source(), packet.destination());
    }
}
