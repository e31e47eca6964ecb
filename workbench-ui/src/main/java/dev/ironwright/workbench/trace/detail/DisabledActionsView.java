package dev.ironwright.workbench.trace.detail;

import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.trace.detail.DisabledActionsViewModel.DisabledActionRow;
import dev.ironwright.workbench.trace.detail.DisabledActionsViewModel.EvaluationStatus;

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
public final class DisabledActionsView extends VBox {

    private final ListView<DisabledActionRow> listView = new ListView<>();

    public DisabledActionsView(DisabledActionsViewModel viewModel) {
        getStyleClass().add("why-not");
        var filterField = new TextField();
        filterField.setPromptText("Filter: action, host, reason…");
        filterField.textProperty().bindBidirectional(viewModel.filterTextProperty());
        HBox.setHgrow(filterField, Priority.ALWAYS);
        var header = new HBox(filterField);
        header.getStyleClass().add("tab-head");
        listView.setCellFactory(_ -> new DisabledActionCell());
        VBox.setVgrow(listView, Priority.ALWAYS);
        getChildren().addAll(header, listView);
        viewModel.visibleRows().subscribe(rows -> listView.getItems().setAll(rows));
        viewModel
                .statusProperty()
                .subscribe(status -> listView.setPlaceholder(placeholderFor(status)));
    }

    private static Node placeholderFor(EvaluationStatus status) {
        return switch (status) {
            case EvaluationStatus.Idle _ ->
                    new PlaceholderPane(
                            Feather.HELP_CIRCLE,
                            "Why not?",
                            "Select a step to see which actions are disabled, and why.");
            case EvaluationStatus.Evaluating _ -> new Label("Evaluating actions…");
            case EvaluationStatus.Evaluated(var rows) when rows.isEmpty() ->
                    new PlaceholderPane(
                            Feather.CHECK, "No disabled actions", "Every action is enabled here.");
            case EvaluationStatus.Evaluated _ ->
                    new PlaceholderPane(
                            Feather.FILTER, "Nothing matches", "Change the filter to see more.");
            case EvaluationStatus.Failed(var reason) ->
                    new PlaceholderPane(Feather.ALERT_TRIANGLE, "Evaluation failed", reason);
        };
    }

    private static final class DisabledActionCell extends ListCell<DisabledActionRow> {

        private DisabledActionCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable DisabledActionRow row, boolean isEmpty) {
            super.updateItem(row, isEmpty);
            setText(null);
            setGraphic(isEmpty || row == null ? null : createRowContent(row));
        }

        private static Node createRowContent(DisabledActionRow row) {
            var actionLabel = styledLabel(row.actionText(), "step-title");
            var hostLabel = styledLabel(row.hostName(), "step-detail");
            hostLabel.setMinWidth(USE_PREF_SIZE);
            var reasonLabel = styledLabel(row.reason(), "why-reason");
            reasonLabel.setWrapText(true);
            var contentBox = new VBox(1, new HBox(8, actionLabel, hostLabel));
            contentBox.setMinWidth(0);
            if (!row.packetText().isEmpty()) {
                contentBox.getChildren().add(styledLabel("← " + row.packetText(), "step-detail"));
            }
            contentBox.getChildren().add(reasonLabel);
            return contentBox;
        }

        private static Label styledLabel(String text, String styleClass) {
            var label = new Label(text);
            label.getStyleClass().add(styleClass);
            return label;
        }
    }
}
