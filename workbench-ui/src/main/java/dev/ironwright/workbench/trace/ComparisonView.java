package dev.ironwright.workbench.trace;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.detail.NetworkView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.stream.Collectors;

/// Shows the second trace of a comparison as a sequence diagram, with a link to the first
/// difference.
public final class ComparisonView extends VBox {

    private final TraceViewModel viewModel;
    private final Label traceNameLabel = Panes.headingLabel("");

    public ComparisonView(
            TraceViewModel viewModel,
            ObservableValue<Palette> palette,
            SequenceDiagramView primaryDiagram) {
        this.viewModel = viewModel;
        var comparison = viewModel.comparison();
        var diagram = new SequenceDiagramView(comparison, palette);
        primaryDiagram
                .hiddenHosts()
                .addListener(
                        (javafx.collections.SetChangeListener<String>)
                                change -> {
                                    if (change.wasAdded()) {
                                        diagram.hiddenHosts().add(change.getElementAdded());
                                    } else {
                                        diagram.hiddenHosts().remove(change.getElementRemoved());
                                    }
                                });
        VBox.setVgrow(diagram, Priority.ALWAYS);
        traceNameLabel.setMinWidth(0);
        traceNameLabel.setTooltip(new Tooltip());
        traceNameLabel.getTooltip().textProperty().bind(traceNameLabel.textProperty());
        var divergenceLink =
                Buttons.linkButton(
                        "",
                        () ->
                                viewModel.selectState(
                                        comparison.divergenceStepIndexProperty().get()));
        divergenceLink.setId("divergence");
        var header =
                new HBox(
                        traceNameLabel,
                        Panes.spacer(),
                        divergenceLink,
                        Buttons.iconButton(Feather.X, "Close the comparison", comparison::clear));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().addAll("pane-head", "diagram-head");
        getChildren().addAll(header, diagram, createRenamingLabel(comparison));
        comparison
                .comparedTraceProperty()
                .subscribe(newValue ->
                        traceNameLabel.setText(
                                newValue.map(ComparisonViewModel::traceLabel).orElse("")));
        comparison
                .divergenceStepIndexProperty()
                .subscribe(newValue -> {
                    int divergenceStep = newValue.intValue();
                    int maxStepIndex = Math.max(lastStepIndex(), comparison.lastStepIndex());
                    divergenceLink.setText(
                            divergenceStep > maxStepIndex
                                    ? "Identical steps"
                                    : "Traces differ from state "
                                            + TraceTree.displayNumber(divergenceStep));
                    divergenceLink.setDisable(divergenceStep > maxStepIndex);
                    Panes.setShown(divergenceLink, divergenceStep >= 0);
                });
    }

    /// Creates the tabs that show the selected state of the second trace.
    public static TabPane createStateTabs(TraceViewModel viewModel) {
        var comparison = viewModel.comparison();
        var tabs =
                new TabPane(
                        new Tab("Other state", new StateView(comparison)),
                        new Tab("Packets", new NetworkView(comparison)));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().add("state-tabs");
        return tabs;
    }

    private static Label createRenamingLabel(ComparisonViewModel comparison) {
        var label = new Label();
        label.setId("renamed-hosts");
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        comparison
                .renamedHostsProperty()
                .subscribe(names -> {
                    label.setText(
                            names.entrySet().stream()
                                    .map(it -> it.getKey() + " as " + it.getValue())
                                    .collect(Collectors.joining(", ", "Compared with ", "")));
                    Panes.setShown(label, !names.isEmpty());
                });
        return label;
    }

    private int lastStepIndex() {
        return viewModel.stepRowsProperty().get().size() - 1;
    }
}
