package dev.ironwright.workbench.claims;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;

import javafx.beans.binding.Bindings;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

/// The Claims page: the claims and lemmas, the latest proof, and the details of one claim.
public final class ClaimsPage extends StackPane {

    private static final double TABLE_SHARE = 0.8;
    private static final double TABLE_SHARE_ABOVE_REPORT = 0.58;

    private final ClaimsTable table;

    public ClaimsPage(
            ClaimsPageViewModel model,
            ClaimCommands commands,
            Command checkAll,
            Command checkSelected) {
        table = new ClaimsTable(model);
        getStyleClass().add("claims-page");
        var placeholder =
                new PlaceholderPane(
                        Feather.SHIELD,
                        "No claims to check",
                        "Open a model to list its invariants, refinements, goals and liveness"
                                + " properties.");
        var report = new ProofReportView(model, commands);
        report.setPrefHeight(0);
        VBox.setVgrow(report, Priority.ALWAYS);
        var overview = new VBox(table, report);
        overview.setMinWidth(420);
        var details = new ExplanationView(model, commands);
        details.setMinWidth(320);
        var splitPane = new SplitPane(overview, details);
        Panes.setInitialDividers(splitPane, 0.54);
        VBox.setVgrow(splitPane, Priority.ALWAYS);
        var result = model.proof().resultProperty();
        table.prefHeightProperty()
                .bind(
                        Bindings.createDoubleBinding(
                                () ->
                                        Math.min(
                                                table.heightOfAllRows(),
                                                splitPane.getHeight()
                                                        * (result.get().isPresent()
                                                                ? TABLE_SHARE_ABOVE_REPORT
                                                                : TABLE_SHARE)),
                                table.expandedItemCountProperty(),
                                splitPane.heightProperty(),
                                result));
        var content =
                new VBox(new ProofToolbar(model, commands, checkAll, checkSelected), splitPane);
        getChildren().addAll(content, placeholder);
        model.allRowsProperty()
                .subscribe(rows -> {
                    Panes.setShown(placeholder, rows.isEmpty());
                    Panes.setShown(content, !rows.isEmpty());
                });
    }

    /// Takes the focus, so that the arrow keys go through the list at once.
    public void focus() {
        table.requestFocus();
    }
}
