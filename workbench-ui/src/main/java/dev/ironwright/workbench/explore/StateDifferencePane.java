package dev.ironwright.workbench.explore;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.detail.NetworkView;
import dev.ironwright.workbench.trace.detail.StateView;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;

/// Shows how the current state differs from another visited state.
final class StateDifferencePane extends VBox {
    StateDifferencePane(ExploreViewModel viewModel) {
        var inspection = viewModel.inspection();
        var titleLabel = new Label();
        titleLabel.setId("difference-title");
        titleLabel.setWrapText(true);
        titleLabel.setMinHeight(USE_PREF_SIZE);
        Runnable updateTitle =
                () ->
                        titleLabel.setText(
                                inspection
                                        .comparedNodeProperty()
                                        .get()
                                        .flatMap(pinnedNode ->
                                                viewModel
                                                        .explorationTree()
                                                        .map(tree ->
                                                                "Changes from the pinned state (%s) to the selected state (%s)%s"
                                                                        .formatted(
                                                                                TraceTree
                                                                                        .displayNumber(
                                                                                                pinnedNode
                                                                                                        .depth()),
                                                                                TraceTree
                                                                                        .displayNumber(
                                                                                                tree.currentNode()
                                                                                                        .depth()),
                                                                                tree.currentNode()
                                                                                                        .pathFromRoot()
                                                                                                        .contains(
                                                                                                                pinnedNode)
                                                                                                || pinnedNode
                                                                                                        .pathFromRoot()
                                                                                                        .contains(
                                                                                                                tree
                                                                                                                        .currentNode())
                                                                                        ? ""
                                                                                        : " on another"
                                                                                              + " branch")))
                                        .orElse(""));
        inspection.comparedNodeProperty().subscribe(updateTitle);
        viewModel.positionChangeCountProperty().subscribe(updateTitle);
        var closeButton =
                Buttons.iconButton(
                        Feather.X,
                        "Stop comparing",
                        () -> inspection.compareWith(Optional.empty()));
        var header = new HBox(titleLabel, Panes.spacer(), closeButton);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("tab-head");
        var splitPane =
                new SplitPane(
                        new StateView(inspection.differenceViewModel()),
                        new NetworkView(inspection.differenceViewModel()));
        splitPane.setDividerPositions(0.6);
        VBox.setVgrow(splitPane, Priority.ALWAYS);
        getChildren().setAll(header, splitPane);
    }
}
