package dev.ironwright.workbench.cluster;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Panes;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The Implementation page, which shows the exported project or the running cluster. It switches
/// to the one that was started last.
public final class ImplementationPage extends VBox {

    private final ToggleGroup sections = new ToggleGroup();

    /// @param buttons the commands of both sections
    public ImplementationPage(
            Node projectView,
            ObservableValue<Boolean> isExporting,
            Node clusterView,
            ClusterViewModel cluster,
            Button... buttons) {
        var projectButton = sectionButton("show-project", projectView, Styles.LEFT_PILL);
        projectButton.setText("Project");
        projectButton.setMinWidth(USE_PREF_SIZE);
        projectButton.setSelected(true);
        isExporting.subscribe(isBusy -> {
            if (isBusy) {
                projectButton.setSelected(true);
            }
        });
        var clusterButton = sectionButton("show-cluster", clusterView, Styles.RIGHT_PILL);
        cluster.modelNameProperty()
                .subscribe(name ->
                        clusterButton.setText(name.isEmpty() ? "Cluster" : "Cluster of " + name));
        cluster.phaseProperty()
                .subscribe(phase -> {
                    if (phase == ClusterViewModel.Phase.STARTING) {
                        clusterButton.setSelected(true);
                    }
                });
        var header = new HBox(new HBox(projectButton, clusterButton), Panes.spacer());
        header.getChildren().addAll(buttons);
        header.setFillHeight(false);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        getChildren().addAll(header, projectView, clusterView);
    }

    private ToggleButton sectionButton(String id, Node section, String styleClass) {
        var button = new ToggleButton();
        button.setId(id);
        button.setMnemonicParsing(false);
        button.setToggleGroup(sections);
        button.getStyleClass().add(styleClass);
        button.setOnAction(_ -> button.setSelected(true));
        button.selectedProperty().subscribe(isSelected -> Panes.setShown(section, isSelected));
        VBox.setVgrow(section, Priority.ALWAYS);
        return button;
    }
}
