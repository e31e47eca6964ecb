package dev.ironwright.workbench.claims;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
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
    /// @param induction the content of the second tab
    /// @param lemmas the content of the third tab
    /// @param buttons the buttons above the table
    public ClaimsPage(
            ClaimsPageViewModel model,
            Consumer<DisplayedTrace> openTrace,
            Node induction,
            Node lemmas,
            Button... buttons) {
        this.model = model;
        table = new ClaimsTable(model);
        getStyleClass().add("claims-page");
        var placeholder =
                new EmptyPane(
                        Feather.CHECK_SQUARE,
                        "No claims to check",
                        "Open a model to list its invariants, refinements, goals and"
                                + " liveness properties.");
        var tablePane = new VBox(header(buttons), progressBar(), warningLabel(), table);
        VBox.setVgrow(table, Priority.ALWAYS);
        tablePane.setMinWidth(420);
        var tabs =
                new TabPane(
                        new Tab("Why", new ExplanationView(model, openTrace)),
                        new Tab("Induction", induction),
                        new Tab("Lemmas", lemmas));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().addAll("state-tabs", "claim-tabs");
        tabs.setMinWidth(320);
        var split = new SplitPane(tablePane, tabs);
        Panes.setInitialDividers(split, 0.52);
        getChildren().addAll(split, placeholder);
        model.rowsProperty()
                .subscribe(rows -> {
                    Panes.show(placeholder, rows.isEmpty());
                    Panes.show(split, !rows.isEmpty());
                });
    }

    /// Takes the focus, so that the arrow keys go through the list at once.
    public void focus() {
        table.requestFocus();
    }

    private static HBox header(Button... buttons) {
        var header = new HBox(Panes.heading("Claims"), Panes.spacer());
        header.getChildren().addAll(buttons);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private HBox progressBar() {
        var spinner = new ProgressIndicator();
        spinner.setMaxSize(16, 16);
        var progressLabel = new Label();
        progressLabel.textProperty().bind(model.status());
        progressLabel.setId("claims-progress");
        var cancel = Buttons.link("Cancel", model::cancel);
        cancel.setId("cancel-claims");
        var line = new HBox(8, spinner, progressLabel, Panes.spacer(), cancel);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add("claims-progress");
        model.status().subscribe(text -> Panes.show(line, !text.isEmpty()));
        return line;
    }

    private Label warningLabel() {
        var warningLabel = new Label();
        warningLabel.setWrapText(true);
        warningLabel.setMinHeight(USE_PREF_SIZE);
        warningLabel.setMaxWidth(Double.MAX_VALUE);
        warningLabel.getStyleClass().add("claims-remark");
        warningLabel.textProperty().bind(model.warningProperty());
        model.warningProperty().subscribe(text -> Panes.show(warningLabel, !text.isEmpty()));
        return warningLabel;
    }
}
