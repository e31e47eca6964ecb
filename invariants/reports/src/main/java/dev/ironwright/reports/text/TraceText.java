package dev.ironwright.reports.text;

import static dev.ironwright.reports.text.LineWrapper.padRight;
import static dev.ironwright.reports.text.LineWrapper.wrap;
import static dev.ironwright.reports.text.StepText.INDENT;
import static dev.ironwright.reports.text.StepText.isNetworkChange;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;

import dev.ironwright.reports.HostNames;
import dev.ironwright.reports.PacketEnvelope;
import dev.ironwright.reports.Redeliveries;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/// Formats a trace as a numbered list: the initial state in full, then each step with its
/// changes. A packet that a step names is not repeated as a change to the network.
public final class TraceText {

    private static final int MIN_FOLDED_DROPS = 3;

    private final AnsiStyle style;

    public TraceText(AnsiStyle style) {
        this.style = style;
    }

    public List<String> formatLines(TraceTree trace) {
        return formatLines(trace, _ -> List.of());
    }

    /// Returns the lines of a trace, and marks the loop if it is a lasso.
    public List<String> formatLines(TraceTree trace, OptionalInt loopStartIndex) {
        return formatLines(trace, loopStartIndex, Optional.empty());
    }

    /// Returns the lines of a trace. A lasso or stall is marked, and its runs of drops are folded.
    public List<String> formatLines(
            TraceTree trace, OptionalInt loopStartIndex, Optional<StallMarks> stall) {
        IntFunction<List<String>> annotations =
                i -> {
                    var notes = new ArrayList<String>();
                    stall.ifPresent(it -> notes.addAll(it.notesAt(i)));
                    loopStartIndex.ifPresent(it -> loopNote(trace, it, i).ifPresent(notes::add));
                    return formatNotes(notes);
                };
        return formatSteps(trace, annotations, loopStartIndex.isPresent() || stall.isPresent());
    }

    /// Returns the lines of a trace with annotations.
    ///
    /// @param annotations supplies the lines to print after the state with a given index
    public List<String> formatLines(TraceTree trace, IntFunction<List<String>> annotations) {
        return formatSteps(trace, annotations, false);
    }

    /// Returns every step of a trace, with the marks of its stall if it has one.
    public List<String> formatUnfolded(TraceTree trace, Optional<StallMarks> stall) {
        return formatLines(
                trace, i -> formatNotes(stall.map(it -> it.notesAt(i)).orElse(List.of())));
    }

    private List<String> formatNotes(List<String> texts) {
        return texts.stream().map(it -> INDENT + style.bold(it)).toList();
    }

    private static Optional<String> loopNote(TraceTree trace, int loopStart, int stateIndex) {
        boolean isLast = stateIndex == trace.stateCount() - 1;
        if (stateIndex == loopStart) {
            return Optional.of(
                    isLast ? "the behaviour stays here forever" : "the loop begins here");
        }
        return isLast
                ? Optional.of(
                        "back to state %s: the loop repeats forever"
                                .formatted(TraceTree.displayNumber(loopStart)))
                : Optional.empty();
    }

    private List<String> formatSteps(
            TraceTree trace, IntFunction<List<String>> annotations, boolean foldsDrops) {
        var lines = new ArrayList<String>();
        var stepText = new StepText(style);
        lines.add(stepText.formatNumber(TraceTree.displayNumber(0)) + style.bold("start"));
        lines.addAll(formatFullState(trace.initialState()));
        lines.addAll(annotations.apply(0));
        var redeliveries = Redeliveries.of(trace);
        int i = 0;
        while (i < trace.steps().size()) {
            var dropped = foldsDrops ? droppedFrom(trace, i, annotations) : List.<ValueTree>of();
            if (dropped.size() >= MIN_FOLDED_DROPS) {
                lines.addAll(stepText.formatDrops(TraceTree.displayNumber(i + 1), dropped));
                var changes =
                        StateDifference.between(
                                trace.stateBeforeStep(i),
                                trace.stateBeforeStep(i + dropped.size()));
                var otherChanges = changes.stream().filter(it -> !isNetworkChange(it)).toList();
                lines.addAll(otherChanges.isEmpty() ? List.of() : formatChanges(otherChanges));
                i += dropped.size();
                lines.addAll(annotations.apply(i));
                continue;
            }
            var original = redeliveries.get(i + 1);
            var notes = original == null ? List.<String>of() : List.of(redeliveryNote(original));
            lines.addAll(
                    stepText.format(TraceTree.displayNumber(i + 1), trace.steps().get(i), notes));
            lines.addAll(formatChangesOfStep(trace, i));
            i++;
            lines.addAll(annotations.apply(i));
        }
        return lines;
    }

    /// Returns the packets of the consecutive drops from a step on, up to an annotated state.
    private static List<ValueTree> droppedFrom(
            TraceTree trace, int firstStep, IntFunction<List<String>> annotations) {
        var packets = new ArrayList<ValueTree>();
        for (int i = firstStep;
                i < trace.steps().size()
                        && trace.steps().get(i).event() instanceof TraceEvent.PacketDrop drop;
                i++) {
            packets.add(drop.packet());
            if (!annotations.apply(i + 1).isEmpty()) {
                break;
            }
        }
        return packets;
    }

    /// Returns the lines of the end of a longer trace, without the state in which it starts.
    ///
    /// @param omittedStepCount the number of steps before that state
    public List<String> formatSuffix(TraceTree suffix, int omittedStepCount) {
        var lines = new ArrayList<String>();
        var stepText = new StepText(style);
        for (int i = 0; i < suffix.steps().size(); i++) {
            int stateNumber = TraceTree.displayNumber(omittedStepCount + i + 1);
            lines.addAll(stepText.format(stateNumber, suffix.steps().get(i), List.of()));
            lines.addAll(formatChangesOfStep(suffix, i));
        }
        return lines;
    }

    private String redeliveryNote(int originalStateIndex) {
        return INDENT
                + style.bold("received again")
                + ": a duplicate of the packet received at state "
                + TraceTree.displayNumber(originalStateIndex);
    }

    private List<String> formatChangesOfStep(TraceTree trace, int stepIndex) {
        var step = trace.steps().get(stepIndex);
        var changes = StateDifference.between(trace.stateBeforeStep(stepIndex), step.stateAfter());
        var otherChanges = StepText.withoutImpliedChanges(changes, step.event());
        return otherChanges.isEmpty() && !changes.isEmpty()
                ? List.of()
                : formatChanges(otherChanges);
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
        var valueChanges = changes.stream().filter(it -> !isNetworkChange(it)).toList();
        Multimaps.index(valueChanges, StateDifference::valuePath)
                .asMap()
                .forEach(
                        (path, pathChanges) -> lines.addAll(formatValueChanges(path, pathChanges)));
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

    private List<String> formatNetworkChange(String text) {
        return wrap(INDENT + style.styleHostName("network") + ": ", "", List.of(text));
    }

    /// Formats the changes to one value, such as all elements that a set gains and loses.
    private List<String> formatValueChanges(String valuePath, Collection<StateDifference> changes) {
        var parts = new ArrayList<String>();
        for (var change : changes) {
            switch (change) {
                case StateDifference.Replaced(var _, var oldValue, var newValue) -> {
                    parts.add(style.styleRemoved(valueText(oldValue)));
                    parts.add("→ " + styleAsAdded(newValue));
                }
                case StateDifference.Added(var _, var element) ->
                        parts.add(style.styleAdded("+ " + valueText(element)));
                case StateDifference.Removed(var _, var element) ->
                        parts.add(style.styleRemoved("- " + valueText(element)));
            }
        }
        var prefix = INDENT + style.styleHostName(valuePath) + ": ";
        return wrap(prefix, changes.size() == 1 ? " " : "  ", parts);
    }

    private String styleAsAdded(ValueTree tree) {
        return style.styleAdded(valueText(tree));
    }

    private static String valueText(ValueTree tree) {
        return ValueText.format(tree);
    }
}
