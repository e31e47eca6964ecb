package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.text.LineWrapper.padded;

import static java.util.stream.Collectors.joining;

import dev.ironwright.invariants.Why.NoOrder;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Sequential;

import java.util.ArrayList;
import java.util.List;

/// Draws a non-linearizable history as text, with one timeline of operations per client.
final class TimelineText {

    private TimelineText() {}

    /// The span of one operation on a client's timeline.
    ///
    /// @param end the last column; beyond all events if the operation is still pending
    private record Bar(int begin, int end, String label, boolean returned) {}

    static List<String> lines(NoOrder history) {
        var lines = new ArrayList<String>();
        var columns = columns(history.events());
        for (int client = 0; client < history.clients(); client++) {
            lines.add(
                    "    "
                            + padded("client" + client, 10)
                            + drawBars(bars(history, client, columns)));
        }
        return lines;
    }

    /// Assigns a column to each event, leaving room for the label of every operation.
    private static List<Integer> columns(List<Event> events) {
        var columns = new ArrayList<Integer>();
        for (int i = 0; i < events.size(); i++) {
            int column = i == 0 ? 0 : columns.getLast() + 2;
            if (events.get(i) instanceof Event.Returned returned) {
                int begin = columns.get(invocationIndex(events, i));
                column = Math.max(column, begin + label(returned).length() + 5);
            }
            columns.add(column);
        }
        return columns;
    }

    private static int invocationIndex(List<Event> events, int index) {
        int begin = index - 1;
        while (events.get(begin).client() != events.get(index).client()) {
            begin--;
        }
        return begin;
    }

    private static List<Bar> bars(NoOrder history, int client, List<Integer> columns) {
        var bars = new ArrayList<Bar>();
        var events = history.events();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).client() == client) {
                switch (events.get(i)) {
                    case Event.Invoked invoked -> {
                        var label = call(invoked.call());
                        int end = Math.max(columns.getLast(), columns.get(i) + label.length()) + 5;
                        bars.add(new Bar(columns.get(i), end, label, false));
                    }
                    case Event.Returned returned -> {
                        var pending = bars.removeLast();
                        bars.add(new Bar(pending.begin, columns.get(i), label(returned), true));
                    }
                }
            }
        }
        return bars;
    }

    private static String drawBars(List<Bar> bars) {
        var line = new StringBuilder();
        for (var bar : bars) {
            line.append(" ".repeat(Math.max(0, bar.begin - line.length())));
            line.append("├─ ").append(bar.label).append(' ');
            line.append("─".repeat(Math.max(0, bar.end - line.length() - 1)));
            line.append(bar.returned ? "┤" : "┄");
        }
        return line.toString();
    }

    private static String label(Event.Returned returned) {
        return returned.result() == Sequential.Done.DONE
                ? call(returned.call())
                : call(returned.call()) + " → " + valueText(returned.result());
    }

    /// Formats an operation, such as `Write(A)`.
    private static String call(Object call) {
        if (!(call instanceof Record record)) {
            return valueText(call);
        }
        return Trees.fields(record).fields().values().stream()
                .map(ValueText::shown)
                .collect(joining(", ", call.getClass().getSimpleName() + "(", ")"));
    }

    private static String valueText(Object value) {
        return ValueText.of(value);
    }
}
