package dev.ironwright.workbench.sampling;

import dev.ironwright.workbench.claims.ReportLineView;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.function.Consumer;

/// Displays the controls, progress and report of a background analysis.
public final class AnalysisView extends VBox {

    /// Creates a view that shows the report.
    ///
    /// @param header the controls that start the analysis
    /// @param placeholder the placeholder shown until there is a report
    /// @param openTrace shows a trace
    public AnalysisView(
            AnalysisViewModel model,
            HBox header,
            EmptyPane placeholder,
            Consumer<DisplayedTrace> openTrace) {
        this(model, header, new StackPane(reportPane(model, openTrace), placeholder));
        model.reportProperty().subscribe(lines -> Panes.show(placeholder, lines.isEmpty()));
    }

    /// Creates a view that shows the results in `body`.
    AnalysisView(AnalysisViewModel model, HBox header, Node body) {
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("tab-head");
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().addAll(header, progress(model), body);
    }

    /// Returns a pane with the lines of the latest report.
    private static ScrollPane reportPane(
            AnalysisViewModel model, Consumer<DisplayedTrace> openTrace) {
        var lines = new VBox();
        lines.getStyleClass().add("told-lines");
        var scroll = new ScrollPane(lines);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("why-scroll");
        model.reportProperty()
                .subscribe(report -> {
                    lines.getChildren()
                            .setAll(
                                    report.stream()
                                            .map(it -> new ReportLineView(it, openTrace))
                                            .toList());
                    Panes.show(scroll, !report.isEmpty());
                    scroll.setVvalue(0);
                });
        return scroll;
    }

    private static Node progress(AnalysisViewModel model) {
        var spinner = new ProgressIndicator();
        spinner.setMaxSize(16, 16);
        var progressLabel = new Label();
        progressLabel.textProperty().bind(model.statusProperty());
        var cancel = Buttons.link("Cancel", model::cancel);
        cancel.setId("cancel-sampling");
        var line = new HBox(8, spinner, progressLabel, Panes.spacer(), cancel);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add("claims-progress");
        model.statusProperty().subscribe(text -> Panes.show(line, !text.isEmpty()));
        return line;
    }
}
