package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The Packets tab: the in-flight packets, with a check box to include undeliverable ones.
final class PacketsPane extends VBox {

    PacketsPane(ExploreViewModel model) {
        var idle = new CheckBox();
        idle.setId("idle-packets");
        idle.selectedProperty().bindBidirectional(model.choices().idlePacketsProperty());
        var head = new HBox(idle);
        head.getStyleClass().add("tab-head");
        var packets = new PacketsView(model);
        VBox.setVgrow(packets, Priority.ALWAYS);
        getChildren().setAll(head, packets);
        model.choices()
                .packets()
                .subscribe(_ -> {
                    long count = model.choices().countIdle();
                    idle.setText("Show undeliverable packets (%,d)".formatted(count));
                    Panes.show(head, count > 0);
                });
    }
}
