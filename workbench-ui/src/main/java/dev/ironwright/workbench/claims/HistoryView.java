package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.Why.NoOrder;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.workbench.controls.Buttons;

import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;

import java.util.List;

/// A timeline of a non-linearizable history, with one lane per client and one bar per
/// operation.
final class HistoryView extends ScrollPane {

    private static final double MIN_COLUMN_WIDTH = 18;

    private final GridPane grid = new GridPane(0, 4);
    private final NoOrder history;

    HistoryView(NoOrder history) {
        this.history = history;
        grid.getStyleClass().add("history");
        grid.getColumnConstraints().add(new ColumnConstraints(USE_PREF_SIZE, -1, USE_PREF_SIZE));
        for (int i = 0; i <= history.events().size(); i++) {
            grid.getColumnConstraints()
                    .add(new ColumnConstraints(MIN_COLUMN_WIDTH, -1, Double.MAX_VALUE));
        }
        for (int client = 0; client < history.clients(); client++) {
            var name = new Label("client " + client);
            name.setMinWidth(USE_PREF_SIZE);
            name.getStyleClass().add("history-client");
            grid.add(name, 0, client);
            addLane(client);
        }
        setContent(grid);
        setHbarPolicy(ScrollBarPolicy.AS_NEEDED);
        setVbarPolicy(ScrollBarPolicy.NEVER);
        setMinHeight(USE_PREF_SIZE);
        getStyleClass().add("history-scroll");
    }

    private void addLane(int client) {
        var events = history.events();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).client() == client
                    && events.get(i) instanceof Event.Invoked invocation) {
                int end = returnIndex(events, i);
                if (end == events.size()) {
                    addBar(ValueText.call(invocation.call()), i, end, "history-open");
                } else {
                    var returnEvent = (Event.Returned) events.get(end);
                    addBar(
                            text(returnEvent),
                            i,
                            end,
                            end == history.explained() ? "history-stuck" : "");
                }
            }
        }
    }

    /// Returns the index of the event that completes the operation invoked at `begin`, or the
    /// number of events if the operation is still pending.
    private static int returnIndex(List<Event> events, int begin) {
        int end = begin + 1;
        while (end < events.size() && events.get(end).client() != events.get(begin).client()) {
            end++;
        }
        return end;
    }

    private void addBar(String text, int begin, int end, String styleClass) {
        var bar = new Label(text);
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.setMinWidth(USE_PREF_SIZE);
        bar.setTooltip(Buttons.tooltip(text));
        bar.getStyleClass().add("history-bar");
        if (!styleClass.isEmpty()) {
            bar.getStyleClass().add(styleClass);
        }
        int lane = history.events().get(begin).client();
        grid.add(bar, begin + 1, lane, end - begin + 1, 1);
    }

    private static String text(Event.Returned returnEvent) {
        var call = ValueText.call(returnEvent.call());
        return returnEvent.result() == Sequential.Done.DONE
                ? call
                : call + " → " + ValueText.of(returnEvent.result());
    }
}
