package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.report.TraceTree;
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
final class DifferencePane extends VBox {
    DifferencePane(ExploreViewModel model) {
        var inspection = model.inspection();
        var title = new Label();
        title.setId("difference-title");
        title.setWrapText(true);
        title.setMinHeight(USE_PREF_SIZE);
        Runnable update =
                () ->
                        title.setText(
                                inspection
                                        .comparedProperty()
                                        .get()
                                        .flatMap(pinned ->
                                                model.tree()
                                                        .map(tree ->
                                                                "Changes from the pinned state (%d) to the selected state (%d)%s"
                                                                        .formatted(
                                                                                TraceTree.number(
                                                                                        pinned
                                                                                                .depth()),
                                                                                TraceTree.number(
                                                                                        tree.current()
                                                                                                .depth()),
                                                                                tree.current()
                                                                                                        .pathFromRoot()
                                                                                                        .contains(
                                                                                                                pinned)
                                                                                                || pinned.pathFromRoot()
                                                                                                        .contains(
                                                                                                                tree
                                                                                                                        .current())
                                                                                        ? ""
                                                                                        : " on another"
                                                                                              + " branch")))
                                        .orElse(""));
        inspection.comparedProperty().subscribe(update);
        model.positionVersionProperty().subscribe(update);
        var close =
                Buttons.icon(
                        Feather.X,
                        "Stop comparing",
                        () -> inspection.compareWith(Optional.empty()));
        var header = new HBox(title, Panes.spacer(), close);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("tab-head");
        var panes =
                new SplitPane(
                        new StateView(inspection.difference()),
                        new NetworkView(inspection.difference()));
        panes.setDividerPositions(0.6);
        VBox.setVgrow(panes, Priority.ALWAYS);
        getChildren().setAll(header, panes);
    }
}
