package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;
import static dev.ironwright.invariants.report.text.LineWrapper.padded;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.invariants.report.Envelope;
import dev.ironwright.invariants.report.HostNames;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.StateDifference;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.ValueText;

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

    public List<String> lines(TraceTree trace) {
        return lines(trace, _ -> List.of());
    }

    /// Returns the lines of a trace, and marks the loop if it is a lasso.
    public List<String> lines(TraceTree trace, OptionalInt loop) {
        if (loop.isEmpty()) {
            return lines(trace);
        }
        int start = loop.getAsInt();
        int last = trace.length() - 1;
        var loopStartNote =
                start == last ? "the behaviour stays here forever" : "the loop begins here";
        var loopEndNote =
                "back to state %d: the loop repeats forever".formatted(TraceTree.number(start));
        return lines(
                trace,
                i ->
                        i == start || i == last
                                ? List.of(
                                        INDENT
                                                + style.strong(
                                                        i == start ? loopStartNote : loopEndNote))
                                : List.of());
    }

    /// Returns the lines of a trace with annotations.
    ///
    /// @param annotations supplies the lines to print after the state with a given index
    public List<String> lines(TraceTree trace, IntFunction<List<String>> annotations) {
        var lines = new ArrayList<String>();
        lines.add(number(TraceTree.number(0)) + style.strong("start"));
        lines.addAll(fullState(trace.initial()));
        lines.addAll(annotations.apply(0));
        for (var i = 0; i < trace.later().size(); i++) {
            var step = trace.later().get(i);
            lines.addAll(step(TraceTree.number(i + 1), step.event()));
            lines.addAll(changes(StateDifference.between(trace.before(i), step.after())));
            lines.addAll(annotations.apply(i + 1));
        }
        return lines;
    }

    private String number(int number) {
        return style.faint("%4d".formatted(number)) + "  ";
    }

    /// The line of a step, which leads to the state with this number.
    public List<String> step(int number, TraceEvent event) {
        return switch (event) {
            case TraceEvent.Taken(var host, var action, var parameters, var received, var sent) -> {
                var parts = new ArrayList<String>();
                host.ifPresent(name -> parts.add(style.host(name)));
                parts.add(style.strong(ValueText.call(action, parameters)));
                received.flatMap(Envelope::of)
                        .ifPresent(packet -> parts.add(describeReceived(packet)));
                for (var packetGroup : Envelope.letters(sent)) {
                    parts.add(style.faint("sent ") + packetGroup.sent());
                }
                yield fold(number(number), "  ", parts);
            }
            case TraceEvent.Dropped _, TraceEvent.Happened _, TraceEvent.Untold _ ->
                    fold(number(number), "", List.of(style.strong(event.words())));
        };
    }

    private String describeReceived(Envelope packet) {
        return style.faint("received ")
                + ValueText.shown(packet.message())
                + style.faint(" from ")
                + packet.source();
    }

    /// Lists a complete state. Hosts with equal states share a line.
    private List<String> fullState(Snapshot snapshot) {
        var parts = new LinkedHashMap<String, String>();
        var hosts = LinkedHashMultimap.<Tree, String>create();
        snapshot.hosts().forEach((name, state) -> hosts.put(state, name));
        hosts.asMap()
                .forEach((state, hostNames) ->
                        parts.put(HostNames.brief(hostNames), ValueText.loosely(state)));
        var packetGroups = Envelope.letters(snapshot.packets());
        if (!packetGroups.isEmpty()) {
            parts.put(
                    "network",
                    String.join(", ", packetGroups.stream().map(String::valueOf).toList()));
        }
        snapshot.shared().ifPresent(shared -> parts.put("shared", ValueText.loosely(shared)));
        snapshot.ghost().ifPresent(ghost -> parts.put("ghost", ValueText.loosely(ghost)));
        snapshot.environment().ifPresent(it -> parts.put("environment", ValueText.loosely(it)));
        var width = parts.keySet().stream().mapToInt(String::length).max().orElse(0);
        var lines = new ArrayList<String>();
        parts.forEach((name, value) -> {
            var prefix = INDENT + padded(style.host(name), Math.min(width, 40)) + "  ";
            lines.addAll(fold(prefix, "", List.of(value)));
        });
        return lines;
    }

    public List<String> changes(List<StateDifference> changes) {
        if (changes.isEmpty()) {
            return List.of(INDENT + style.faint("nothing changes"));
        }
        var lines = new ArrayList<String>();
        changes.stream().filter(each -> !isNetworkChange(each)).forEach(c -> lines.addAll(line(c)));
        var removed = new ArrayList<Tree>();
        var added = new ArrayList<Tree>();
        for (var change : changes) {
            switch (change) {
                case StateDifference.Added(var _, var packet) when isNetworkChange(change) ->
                        added.add(packet);
                case StateDifference.Removed(var _, var packet) when isNetworkChange(change) ->
                        removed.add(packet);
                case StateDifference.Added _,
                        StateDifference.Removed _,
                        StateDifference.Replaced _ -> {}
            }
        }
        Envelope.letters(removed).forEach(l -> lines.addAll(network(style.gone("- " + l))));
        Envelope.letters(added).forEach(l -> lines.addAll(network(style.fresh("+ " + l))));
        return lines;
    }

    private static boolean isNetworkChange(StateDifference change) {
        return change.path().equals("network");
    }

    private List<String> network(String text) {
        return fold(INDENT + style.host("network") + ": ", "", List.of(text));
    }

    private List<String> line(StateDifference change) {
        var prefix = INDENT + style.host(change.path()) + ": ";
        return switch (change) {
            case StateDifference.Replaced(var _, var before, var after) ->
                    fold(
                            prefix,
                            " ",
                            List.of(style.gone(valueText(before)), "→ " + styleAsAdded(after)));
            case StateDifference.Added(var _, var element) ->
                    fold(prefix, "", List.of(style.fresh("+ " + valueText(element))));
            case StateDifference.Removed(var _, var element) ->
                    fold(prefix, "", List.of(style.gone("- " + valueText(element))));
        };
    }

    private String styleAsAdded(Tree tree) {
        return style.fresh(valueText(tree));
    }

    private static String valueText(Tree tree) {
        return ValueText.shown(tree);
    }
}
