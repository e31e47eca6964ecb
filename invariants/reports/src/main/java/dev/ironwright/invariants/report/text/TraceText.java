package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.text.LineWrapper.padRight;
import static dev.ironwright.invariants.report.text.LineWrapper.wrap;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.invariants.report.HostNames;
import dev.ironwright.invariants.report.PacketEnvelope;
import dev.ironwright.invariants.report.Redeliveries;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.StateSnapshot;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.ValueTree;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/// Formats a trace as a numbered list: the initial state in full, then each step with its
/// changes.
public final class TraceText {

    private static final String INDENT = "        ";

    private final AnsiStyle style;

    public TraceText(AnsiStyle style) {
        this.style = style;
    }

    public List<String> formatLines(TraceTree trace) {
        return formatLines(trace, _ -> List.of());
    }

    /// Returns the lines of a trace, and marks the loop if it is a lasso.
    public List<String> formatLines(TraceTree trace, OptionalInt loopStartIndex) {
        if (loopStartIndex.isEmpty()) {
            return formatLines(trace);
        }
        int loopStart = loopStartIndex.getAsInt();
        int lastStateIndex = trace.stateCount() - 1;
        var loopStartNote =
                loopStart == lastStateIndex
                        ? "the behaviour stays here forever"
                        : "the loop begins here";
        var loopEndNote =
                "back to state %d: the loop repeats forever"
                        .formatted(TraceTree.displayNumber(loopStart));
        return formatLines(
                trace,
                i ->
                        i == loopStart || i == lastStateIndex
                                ? List.of(
                                        INDENT
                                                + style.bold(
                                                        i == loopStart
                                                                ? loopStartNote
                                                                : loopEndNote))
                                : List.of());
    }

    /// Returns the lines of a trace with annotations.
    ///
    /// @param annotations supplies the lines to print after the state with a given index
    public List<String> formatLines(TraceTree trace, IntFunction<List<String>> annotations) {
        var lines = new ArrayList<String>();
        lines.add(formatStateNumber(TraceTree.displayNumber(0)) + style.bold("start"));
        lines.addAll(formatFullState(trace.initialState()));
        lines.addAll(annotations.apply(0));
        var redeliveries = Redeliveries.of(trace);
        for (var i = 0; i < trace.steps().size(); i++) {
            var step = trace.steps().get(i);
            lines.addAll(formatStep(TraceTree.displayNumber(i + 1), step.event()));
            var original = redeliveries.get(i + 1);
            if (original != null) {
                lines.add(
                        INDENT
                                + style.bold("received again")
                                + ": a duplicate of the packet received in step "
                                + TraceTree.displayNumber(original));
            }
            lines.addAll(formatPacketsRead(step.packetsRead()));
            lines.addAll(
                    formatChanges(
                            StateDifference.between(trace.stateBeforeStep(i), step.stateAfter())));
            lines.addAll(annotations.apply(i + 1));
        }
        return lines;
    }

    private String formatStateNumber(int stateNumber) {
        return style.dim("%4d".formatted(stateNumber)) + "  ";
    }

    /// The line of a step, which leads to the state with this number.
    public List<String> formatStep(int stateNumber, TraceEvent event) {
        return switch (event) {
            case TraceEvent.ActionStep(
                            var host,
                            var actionName,
                            var parameters,
                            var receivedPacket,
                            var sentPackets) -> {
                var lineSegments = new ArrayList<String>();
                host.ifPresent(name -> lineSegments.add(style.styleHostName(name)));
                lineSegments.add(style.bold(ValueText.formatAsCall(actionName, parameters)));
                receivedPacket
                        .flatMap(PacketEnvelope::of)
                        .ifPresent(packet -> lineSegments.add(describeReceived(packet)));
                for (var packetGroup : PacketEnvelope.groupBySourceAndMessage(sentPackets)) {
                    lineSegments.add(style.dim("sent ") + packetGroup.describeWithoutSource());
                }
                yield wrap(formatStateNumber(stateNumber), "  ", lineSegments);
            }
            case TraceEvent.PacketDrop _,
                    TraceEvent.EnvironmentEvent _,
                    TraceEvent.UnrecordedStep _ ->
                    wrap(formatStateNumber(stateNumber), "", List.of(style.bold(event.describe())));
        };
    }

    private List<String> formatPacketsRead(List<ValueTree> packets) {
        var sources = LinkedHashMultimap.<String, String>create();
        packets.stream()
                .flatMap(it -> PacketEnvelope.of(it).stream())
                .forEach(it -> sources.put(ValueText.format(it.message()), it.source()));
        var lines = new ArrayList<String>();
        for (var message : sources.keySet()) {
            var text = message + style.dim(" from ") + HostNames.abbreviate(sources.get(message));
            lines.addAll(wrap(INDENT + style.dim("read "), "", List.of(text)));
        }
        return lines;
    }

    private String describeReceived(PacketEnvelope packet) {
        return style.dim("received ")
                + ValueText.format(packet.message())
                + style.dim(" from ")
                + packet.source();
    }

    /// Lists a complete state. Hosts with equal states share a line.
    private List<String> formatFullState(StateSnapshot snapshot) {
        var valueTextsByLabel = new LinkedHashMap<String, String>();
        var hostNamesByState = LinkedHashMultimap.<ValueTree, String>create();
        snapshot.statesByHost().forEach((name, state) -> hostNamesByState.put(state, name));
        hostNamesByState
                .asMap()
                .forEach((state, hostNames) ->
                        valueTextsByLabel.put(
                                HostNames.abbreviate(hostNames),
                                ValueText.formatFieldsOnly(state)));
        var packetGroups = PacketEnvelope.groupBySourceAndMessage(snapshot.packetsInFlight());
        if (!packetGroups.isEmpty()) {
            valueTextsByLabel.put(
                    "network",
                    String.join(", ", packetGroups.stream().map(String::valueOf).toList()));
        }
        snapshot.sharedVariables()
                .ifPresent(sharedVariables ->
                        valueTextsByLabel.put(
                                "shared", ValueText.formatFieldsOnly(sharedVariables)));
        snapshot.ghostVariables()
                .ifPresent(ghostVariables ->
                        valueTextsByLabel.put("ghost", ValueText.formatFieldsOnly(ghostVariables)));
        snapshot.environment()
                .ifPresent(
                        it -> valueTextsByLabel.put("environment", ValueText.formatFieldsOnly(it)));
        var labelWidth =
                valueTextsByLabel.keySet().stream().mapToInt(String::length).max().orElse(0);
        var lines = new ArrayList<String>();
        valueTextsByLabel.forEach((name, valueText) -> {
            var prefix =
                    INDENT + padRight(style.styleHostName(name), Math.min(labelWidth, 40)) + "  ";
            lines.addAll(wrap(prefix, "", List.of(valueText)));
        });
        return lines;
    }

    public List<String> formatChanges(List<StateDifference> changes) {
        if (changes.isEmpty()) {
            return List.of(INDENT + style.dim("nothing changes"));
        }
        var lines = new ArrayList<String>();
        changes.stream()
                .filter(difference -> !isNetworkChange(difference))
                .forEach(hostChange -> lines.addAll(formatChange(hostChange)));
        var removedPackets = new ArrayList<ValueTree>();
        var addedPackets = new ArrayList<ValueTree>();
        for (var change : changes) {
            switch (change) {
                case StateDifference.Added(var _, var packet) when isNetworkChange(change) ->
                        addedPackets.add(packet);
                case StateDifference.Removed(var _, var packet) when isNetworkChange(change) ->
                        removedPackets.add(packet);
                case StateDifference.Added _,
                        StateDifference.Removed _,
                        StateDifference.Replaced _ -> {}
            }
        }
        PacketEnvelope.groupBySourceAndMessage(removedPackets)
                .forEach(packetGroup ->
                        lines.addAll(formatNetworkChange(style.styleRemoved("- " + packetGroup))));
        PacketEnvelope.groupBySourceAndMessage(addedPackets)
                .forEach(packetGroup ->
                        lines.addAll(formatNetworkChange(style.styleAdded("+ " + packetGroup))));
        return lines;
    }

    private static boolean isNetworkChange(StateDifference change) {
        return change.valuePath().equals("network");
    }

    private List<String> formatNetworkChange(String text) {
        return wrap(INDENT + style.styleHostName("network") + ": ", "", List.of(text));
    }

    private List<String> formatChange(StateDifference change) {
        var prefix = INDENT + style.styleHostName(change.valuePath()) + ": ";
        return switch (change) {
            case StateDifference.Replaced(var _, var oldValue, var newValue) ->
                    wrap(
                            prefix,
                            " ",
                            List.of(
                                    style.styleRemoved(valueText(oldValue)),
                                    "→ " + styleAsAdded(newValue)));
            case StateDifference.Added(var _, var element) ->
                    wrap(prefix, "", List.of(style.styleAdded("+ " + valueText(element))));
            case StateDifference.Removed(var _, var element) ->
                    wrap(prefix, "", List.of(style.styleRemoved("- " + valueText(element))));
        };
    }

    private String styleAsAdded(ValueTree tree) {
        return style.styleAdded(valueText(tree));
    }

    private static String valueText(ValueTree tree) {
        return ValueText.format(tree);
    }
}
