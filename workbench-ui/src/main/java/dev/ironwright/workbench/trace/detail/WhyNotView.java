package dev.ironwright.workbench.trace.detail;

import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.trace.detail.WhyNotViewModel.Row;
import dev.ironwright.workbench.trace.detail.WhyNotViewModel.Status;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

/// Lists the actions that are disabled in the selected state, with their reasons.
public final class WhyNotView extends VBox {

    private final ListView<Row> list = new ListView<>();

    public WhyNotView(WhyNotViewModel model) {
        getStyleClass().add("why-not");
        var filter = new TextField();
        filter.setPromptText("Filter: action, host, reason…");
        filter.textProperty().bindBidirectional(model.filterProperty());
        HBox.setHgrow(filter, Priority.ALWAYS);
        var header = new HBox(filter);
        header.getStyleClass().add("tab-head");
        list.setCellFactory(_ -> new Cell());
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().addAll(header, list);
        model.rows().subscribe(rows -> list.getItems().setAll(rows));
        model.statusProperty().subscribe(status -> list.setPlaceholder(placeholder(status)));
    }

    private static Node placeholder(Status status) {
        return switch (status) {
            case Status.Idle _ ->
                    new EmptyPane(
                            Feather.HELP_CIRCLE,
                            "Why not?",
                            "Select a step to see which actions are disabled, and why.");
            case Status.Waiting _ -> new Label("Evaluating actions…");
            case Status.Result(var rows) when rows.isEmpty() ->
                    new EmptyPane(
                            Feather.CHECK, "No disabled actions", "Every action is enabled here.");
            case Status.Result _ ->
                    new EmptyPane(
                            Feather.FILTER, "Nothing matches", "Change the filter to see more.");
            case Status.Failed(var reason) ->
                    new EmptyPane(Feather.ALERT_TRIANGLE, "Evaluation failed", reason);
        };
    }

    private static final class Cell extends ListCell<Row> {

        private Cell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            setText(null);
            setGraphic(empty || row == null ? null : lines(row));
        }

        private static Node lines(Row row) {
            var action = label(row.action(), "step-title");
            var host = label(row.host(), "step-detail");
            host.setMinWidth(USE_PREF_SIZE);
            var reason = label(row.reason(), "why-reason");
            reason.setWrapText(true);
            var box = new VBox(1, new HBox(8, action, host));
            box.setMinWidth(0);
            if (!row.packet().isEmpty()) {
                box.getChildren().add(label("← " + row.packet(), "step-detail"));
            }
            box.getChildren().add(reason);
            return box;
        }

        private static Label label(String text, String styleClass) {
            var label = new Label(text);
            label.getStyleClass().add(styleClass);
            return label;
        }
    }
}
