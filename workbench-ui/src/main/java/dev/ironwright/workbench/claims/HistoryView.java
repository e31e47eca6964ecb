package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.Why.NoOrder;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.reports.ValueText;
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
        for (int clientIndex = 0; clientIndex < history.clients(); clientIndex++) {
            var clientLabel = new Label("client " + clientIndex);
            clientLabel.setMinWidth(USE_PREF_SIZE);
            clientLabel.getStyleClass().add("history-client");
            grid.add(clientLabel, 0, clientIndex);
            addClientLane(clientIndex);
        }
        setContent(grid);
        setHbarPolicy(ScrollBarPolicy.AS_NEEDED);
        setVbarPolicy(ScrollBarPolicy.NEVER);
        setMinHeight(USE_PREF_SIZE);
        getStyleClass().add("history-scroll");
        setFocusTraversable(true);
    }

    private void addClientLane(int clientIndex) {
        var events = history.events();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).client() == clientIndex
                    && events.get(i) instanceof Event.Invoked invocation) {
                int endIndex = returnIndex(events, i);
                if (endIndex == events.size()) {
                    addOperationBar(
                            ValueText.formatAsCall(invocation.call()), i, endIndex, "history-open");
                } else {
                    var returnEvent = (Event.Returned) events.get(endIndex);
                    addOperationBar(
                            operationText(returnEvent),
                            i,
                            endIndex,
                            endIndex == history.explained() ? "history-stuck" : "");
                }
            }
        }
    }

    /// Returns the index of the event that completes the operation invoked at `invocationIndex`,
    /// or the number of events if the operation is still pending.
    private static int returnIndex(List<Event> events, int invocationIndex) {
        int endIndex = invocationIndex + 1;
        while (endIndex < events.size()
                && events.get(endIndex).client() != events.get(invocationIndex).client()) {
            endIndex++;
        }
        return endIndex;
    }

    private void addOperationBar(
            String text, int invocationIndex, int endIndex, String styleClass) {
        var operationBar = new Label(text);
        operationBar.setMaxWidth(Double.MAX_VALUE);
        operationBar.setMinWidth(USE_PREF_SIZE);
        operationBar.setTooltip(Buttons.createTooltip(text));
        operationBar.getStyleClass().add("history-bar");
        if (!styleClass.isEmpty()) {
            operationBar.getStyleClass().add(styleClass);
        }
        int clientLane = history.events().get(invocationIndex).client();
        grid.add(operationBar, invocationIndex + 1, clientLane, endIndex - invocationIndex + 1, 1);
    }

    private static String operationText(Event.Returned returnEvent) {
        var callText = ValueText.formatAsCall(returnEvent.call());
        return returnEvent.result() == Sequential.Done.DONE
                ? callText
                : callText + " → " + ValueText.of(returnEvent.result());
    }
}
