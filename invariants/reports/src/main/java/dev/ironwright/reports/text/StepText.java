package dev.ironwright.reports.text;

import static dev.ironwright.reports.text.LineWrapper.MAX_LINE_WIDTH;
import static dev.ironwright.reports.text.LineWrapper.visibleLength;
import static dev.ironwright.reports.text.LineWrapper.wrap;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.reports.HostNames;
import dev.ironwright.reports.PacketEnvelope;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/// Formats the events of one trace, in order: each action with the packets that it received, read
/// and sent. A message that is too long for a line is printed in full only when it is sent.
final class StepText {

    static final String INDENT = "        ";

    private final AnsiStyle style;

    /// The first printed step that sent each message from each host.
    private final Map<Sending, Integer> stepNumbersBySending = new HashMap<>();

    private record Sending(String source, ValueTree message) {}

    StepText(AnsiStyle style) {
        this.style = style;
    }

    String formatNumber(int stateNumber) {
        return style.dim("%4s".formatted(stateNumber)) + "  ";
    }

    /// Returns the lines of the step that leads to the state with this number.
    ///
    /// @param receiptNotes lines about the received packet
    List<String> format(int stateNumber, TraceTree.TraceStep step, List<String> receiptNotes) {
        if (!(step.event() instanceof TraceEvent.ActionStep action)) {
            return wrap(
                    formatNumber(stateNumber), "", List.of(style.bold(step.event().describe())));
        }
        var title = new ArrayList<String>();
        action.hostName().ifPresent(name -> title.add(style.styleHostName(name)));
        title.add(style.bold(ValueText.formatAsCall(action.actionName(), action.parameters())));
        var lines = new ArrayList<>(wrap(formatNumber(stateNumber), "  ", title));
        var received = describeInputs("received ", action.receivedPacket().stream().toList());
        var read = describeInputs("read ", step.packetsRead());
        var sent = describeOutputs(stateNumber, action.sentPackets());

        // Packets appear in causal order, on the title's line for as long as they fit.
        boolean isReceivedInTitle = appendIfFitting(lines, received);
        boolean isSentInTitle = isReceivedInTitle && read.isEmpty() && appendIfFitting(lines, sent);
        if (!isReceivedInTitle) {
            addLines(lines, received);
        }
        lines.addAll(receiptNotes);
        addLines(lines, read);
        if (!isSentInTitle) {
            addLines(lines, sent);
        }
        return lines;
    }

    /// Returns one entry for consecutive steps that each drop a packet.
    List<String> formatDrops(int firstNumber, List<ValueTree> packets) {
        var destinationsByType = LinkedHashMultimap.<String, String>create();
        packets.stream()
                .flatMap(it -> PacketEnvelope.of(it).stream())
                .forEach(it ->
                        destinationsByType.put(
                                it.message() instanceof ValueTree.Variant(var name, var _)
                                        ? name
                                        : ValueText.format(it.message()),
                                it.destination()));
        var summary = new StringJoiner("; ");
        destinationsByType
                .asMap()
                .forEach((type, hosts) -> summary.add(type + " to " + HostNames.abbreviate(hosts)));
        var title =
                style.bold("the network drops " + packets.size() + " packets")
                        + " (states %s to %s): "
                                .formatted(firstNumber, firstNumber + packets.size() - 1);
        return wrap(formatNumber(firstNumber), INDENT, "", List.of(title + summary));
    }

    private static boolean appendIfFitting(List<String> lines, List<String> phrases) {
        var line = new StringBuilder(lines.getLast());
        phrases.forEach(phrase -> line.append("  ").append(phrase));
        if (!phrases.isEmpty() && visibleLength(line) > MAX_LINE_WIDTH) {
            return false;
        }
        lines.set(lines.size() - 1, line.toString());
        return true;
    }

    private static void addLines(List<String> lines, List<String> phrases) {
        for (var phrase : phrases) {
            lines.addAll(wrap(INDENT, INDENT + "    ", "", List.of(phrase)));
        }
    }

    private List<String> describeOutputs(int stateNumber, List<ValueTree> packets) {
        var phrases = new ArrayList<String>();
        for (var group : PacketEnvelope.groupBySourceAndMessage(packets)) {
            stepNumbersBySending.putIfAbsent(
                    new Sending(group.source(), group.message()), stateNumber);
            phrases.add(style.dim("sent ") + group.describeWithoutSource());
        }
        return phrases;
    }

    private List<String> describeInputs(String verb, List<ValueTree> packets) {
        var sourcesByMessage = LinkedHashMultimap.<ValueTree, String>create();
        packets.stream()
                .flatMap(it -> PacketEnvelope.of(it).stream())
                .forEach(it -> sourcesByMessage.put(it.message(), it.source()));
        return sourcesByMessage.asMap().entrySet().stream()
                .map(it -> describeInput(verb, it.getKey(), List.copyOf(it.getValue())))
                .toList();
    }

    private String describeInput(String verb, ValueTree message, List<String> sources) {
        var origin = style.dim(" from ") + HostNames.abbreviate(sources);
        var fullText = style.dim(verb) + ValueText.format(message) + origin;
        var stepNumbers =
                sources.stream()
                        .map(source -> stepNumbersBySending.get(new Sending(source, message)))
                        .filter(Objects::nonNull)
                        .map(String::valueOf)
                        .toList();
        if (visibleLength(INDENT + fullText) <= MAX_LINE_WIDTH
                || stepNumbers.size() < sources.size()
                || !(message instanceof ValueTree.Variant(var messageName, var _))) {
            return fullText;
        }
        var reference =
                " (sent at %s %s)"
                        .formatted(
                                stepNumbers.size() == 1 ? "state" : "states",
                                String.join(", ", stepNumbers));
        return style.dim(verb) + messageName + "[…]" + origin + style.dim(reference);
    }

    /// Returns the changes without those to the network that the event's own text implies.
    static List<StateDifference> withoutImpliedChanges(
            List<StateDifference> changes, TraceEvent event) {
        var added = HashMultiset.<ValueTree>create();
        var removed = HashMultiset.<ValueTree>create();
        switch (event) {
            case TraceEvent.ActionStep action -> {
                added.addAll(action.sentPackets());
                action.receivedPacket().ifPresent(removed::add);
            }
            case TraceEvent.PacketDrop(var packet, var _) -> removed.add(packet);
            case TraceEvent.EnvironmentEvent(var kind, var details) when kind.equals("duplicate") ->
                    added.addAll(details.values());
            case TraceEvent.EnvironmentEvent _, TraceEvent.UnrecordedStep _ -> {}
        }
        var otherChanges = new ArrayList<StateDifference>();
        for (var change : changes) {
            boolean isImplied =
                    isNetworkChange(change)
                            && switch (change) {
                                case StateDifference.Added(var _, var packet) ->
                                        added.remove(packet);
                                case StateDifference.Removed(var _, var packet) ->
                                        removed.remove(packet);
                                case StateDifference.Replaced _ -> false;
                            };
            if (!isImplied) {
                otherChanges.add(change);
            }
        }
        return otherChanges;
    }

    static boolean isNetworkChange(StateDifference change) {
        return change.valuePath().equals("network");
    }
}
