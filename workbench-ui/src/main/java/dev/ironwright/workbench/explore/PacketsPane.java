package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The Packets tab: the in-flight packets, with a check box to include undeliverable ones.
final class PacketsPane extends VBox {

    PacketsPane(ExploreViewModel model) {
        var showUndeliverable = new CheckBox();
        showUndeliverable.setId("idle-packets");
        showUndeliverable
                .selectedProperty()
                .bindBidirectional(model.choices().showUndeliverableProperty());
        var header = new HBox(showUndeliverable);
        header.getStyleClass().add("tab-head");
        var packets = new PacketsView(model);
        VBox.setVgrow(packets, Priority.ALWAYS);
        getChildren().setAll(header, packets);
        model.choices()
                .packets()
                .subscribe(_ -> {
                    long count = model.choices().countUndeliverable();
                    showUndeliverable.setText("Show undeliverable packets (%,d)".formatted(count));
                    Panes.show(header, count > 0);
                });
    }
}
