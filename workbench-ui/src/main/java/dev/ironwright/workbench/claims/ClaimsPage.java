package dev.ironwright.workbench.claims;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// The Claims page: a table of results and an explanation of the selected result.
public final class ClaimsPage extends StackPane {

    private final ClaimsPageViewModel model;
    private final ClaimsTable table;

    /// @param openTrace shows a trace
    /// @param inductionTabContent the content of the second tab
    /// @param lemmasTabContent the content of the third tab
    /// @param proofTabContent the content of the fourth tab
    /// @param buttons the buttons above the table
    public ClaimsPage(
            ClaimsPageViewModel model,
            Consumer<DisplayedTrace> openTrace,
            Node inductionTabContent,
            Node lemmasTabContent,
            Node proofTabContent,
            Button... buttons) {
        this.model = model;
        table = new ClaimsTable(model);
        getStyleClass().add("claims-page");
        var placeholder =
                new PlaceholderPane(
                        Feather.CHECK_SQUARE,
                        "No claims to check",
                        "Open a model to list its invariants, refinements, goals and"
                                + " liveness properties.");
        var tablePane =
                new VBox(createHeader(buttons), createProgressRow(), createWarningLabel(), table);
        VBox.setVgrow(table, Priority.ALWAYS);
        tablePane.setMinWidth(420);
        var tabs =
                new TabPane(
                        new Tab("Why", new ExplanationView(model, openTrace)),
                        new Tab("Induction", inductionTabContent),
                        new Tab("Lemmas", lemmasTabContent),
                        new Tab("Proof", proofTabContent));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().addAll("state-tabs", "claim-tabs");
        tabs.setMinWidth(320);
        var splitPane = new SplitPane(tablePane, tabs);
        Panes.setInitialDividers(splitPane, 0.52);
        getChildren().addAll(splitPane, placeholder);
        model.rowsProperty()
                .subscribe(rows -> {
                    Panes.setShown(placeholder, rows.isEmpty());
                    Panes.setShown(splitPane, !rows.isEmpty());
                });
    }

    /// Takes the focus, so that the arrow keys go through the list at once.
    public void focus() {
        table.requestFocus();
    }

    private static HBox createHeader(Button... buttons) {
        var header = new HBox(Panes.headingLabel("Claims"), Panes.spacer());
        header.getChildren().addAll(buttons);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private HBox createProgressRow() {
        var spinner = new ProgressIndicator();
        spinner.setMaxSize(16, 16);
        var progressLabel = new Label();
        progressLabel.textProperty().bind(model.statusText());
        progressLabel.setId("claims-progress");
        var cancelButton = Buttons.linkButton("Cancel", model::cancel);
        cancelButton.setId("cancel-claims");
        var progressRow = new HBox(8, spinner, progressLabel, Panes.spacer(), cancelButton);
        progressRow.setAlignment(Pos.CENTER_LEFT);
        progressRow.getStyleClass().add("claims-progress");
        model.statusText().subscribe(text -> Panes.setShown(progressRow, !text.isEmpty()));
        return progressRow;
    }

    private Label createWarningLabel() {
        var warningLabel = new Label();
        warningLabel.setWrapText(true);
        warningLabel.setMinHeight(USE_PREF_SIZE);
        warningLabel.setMaxWidth(Double.MAX_VALUE);
        warningLabel.getStyleClass().add("claims-remark");
        warningLabel.textProperty().bind(model.warningProperty());
        model.warningProperty().subscribe(text -> Panes.setShown(warningLabel, !text.isEmpty()));
        return warningLabel;
    }
}
