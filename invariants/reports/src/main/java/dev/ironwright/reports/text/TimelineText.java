package dev.ironwright.reports.text;

import static dev.ironwright.reports.text.LineWrapper.padRight;

import static java.util.stream.Collectors.joining;

import dev.ironwright.invariants.Why.NoOrder;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTrees;

import java.util.ArrayList;
import java.util.List;

/// Draws a non-linearizable history as text, with one timeline of operations per client.
final class TimelineText {

    private TimelineText() {}

    /// The span of one operation on a client's timeline.
    ///
    /// @param endColumn the last column; beyond all events if the operation is still pending
    private record OperationBar(
            int startColumn, int endColumn, String label, boolean hasReturned) {}

    static List<String> drawTimelines(NoOrder history) {
        var lines = new ArrayList<String>();
        var eventColumns = assignColumns(history.events());
        for (int clientIndex = 0; clientIndex < history.clients(); clientIndex++) {
            lines.add(
                    "    "
                            + padRight("client" + clientIndex, 10)
                            + drawBars(operationBars(history, clientIndex, eventColumns)));
        }
        return lines;
    }

    /// Returns the character column at which each event is printed, leaving room for each
    /// operation's label between its call and its return.
    private static List<Integer> assignColumns(List<Event> events) {
        var eventColumns = new ArrayList<Integer>();
        for (int i = 0; i < events.size(); i++) {
            int column = i == 0 ? 0 : eventColumns.getLast() + 2;
            if (events.get(i) instanceof Event.Returned returnEvent) {
                int startColumn = eventColumns.get(invocationIndex(events, i));
                column = Math.max(column, startColumn + operationLabel(returnEvent).length() + 5);
            }
            eventColumns.add(column);
        }
        return eventColumns;
    }

    private static int invocationIndex(List<Event> events, int returnIndex) {
        int earlierIndex = returnIndex - 1;
        while (events.get(earlierIndex).client() != events.get(returnIndex).client()) {
            earlierIndex--;
        }
        return earlierIndex;
    }

    private static List<OperationBar> operationBars(
            NoOrder history, int clientIndex, List<Integer> eventColumns) {
        var bars = new ArrayList<OperationBar>();
        var events = history.events();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).client() == clientIndex) {
                switch (events.get(i)) {
                    case Event.Invoked invokeEvent -> {
                        var label = formatCall(invokeEvent.call());
                        int endColumn =
                                Math.max(
                                                eventColumns.getLast(),
                                                eventColumns.get(i) + label.length())
                                        + 5;
                        bars.add(new OperationBar(eventColumns.get(i), endColumn, label, false));
                    }
                    case Event.Returned returnEvent -> {
                        var pendingBar = bars.removeLast();
                        bars.add(
                                new OperationBar(
                                        pendingBar.startColumn,
                                        eventColumns.get(i),
                                        operationLabel(returnEvent),
                                        true));
                    }
                }
            }
        }
        return bars;
    }

    private static String drawBars(List<OperationBar> bars) {
        var line = new StringBuilder();
        for (var bar : bars) {
            line.append(" ".repeat(Math.max(0, bar.startColumn - line.length())));
            line.append("├─ ").append(bar.label).append(' ');
            line.append("─".repeat(Math.max(0, bar.endColumn - line.length() - 1)));
            line.append(bar.hasReturned ? "┤" : "┄");
        }
        return line.toString();
    }

    private static String operationLabel(Event.Returned returnEvent) {
        return returnEvent.result() == Sequential.Done.DONE
                ? formatCall(returnEvent.call())
                : formatCall(returnEvent.call()) + " → " + valueText(returnEvent.result());
    }

    /// Formats an operation, such as `Write(A)`.
    private static String formatCall(Object operation) {
        if (!(operation instanceof Record record)) {
            return valueText(operation);
        }
        return ValueTrees.fieldsOf(record).fields().values().stream()
                .map(ValueText::format)
                .collect(joining(", ", operation.getClass().getSimpleName() + "(", ")"));
    }

    private static String valueText(Object value) {
        return ValueText.of(value);
    }
}
