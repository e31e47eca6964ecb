package dev.ironwright.workbench.trace.sequence;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.report.diagram.SequenceDiagram;
import dev.ironwright.invariants.report.diagram.SequenceDiagram.Lane;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// A menu that shows or hides individual hosts in a sequence diagram.
final class HostVisibilityMenu extends MenuButton {

    private final ObservableSet<String> hiddenHosts;

    HostVisibilityMenu(
            ObservableValue<SequenceDiagram> sequence, ObservableSet<String> hiddenHosts) {
        this.hiddenHosts = hiddenHosts;
        setId("shown-hosts");
        getStyleClass()
                .addAll(Styles.BUTTON_ICON, Styles.FLAT, "tweak-no-arrow", "no-arrow", "icon-menu");
        setTooltip(Buttons.createTooltip(""));
        accessibleTextProperty().bind(getTooltip().textProperty());
        var lanes = sequence.map(SequenceDiagram::lanes);
        lanes.subscribe(this::rebuildItems);
        hiddenHosts.addListener((SetChangeListener<String>) _ -> rebuildItems(lanes.getValue()));
    }

    private void rebuildItems(List<Lane> lanes) {
        var hiddenLaneNames = lanes.stream().map(Lane::name).filter(hiddenHosts::contains).toList();
        setGraphic(Icons.of(hiddenLaneNames.isEmpty() ? Feather.EYE : Feather.EYE_OFF));
        getTooltip()
                .setText(
                        "Show or hide hosts"
                                + (hiddenLaneNames.isEmpty()
                                        ? ""
                                        : "; hidden: " + String.join(", ", hiddenLaneNames)));
        getItems().setAll(lanes.stream().map(lane -> createHostItem(lane.name())).toList());
        var showAllItem = new MenuItem("Show all");
        showAllItem.setDisable(hiddenLaneNames.isEmpty());
        showAllItem.setOnAction(_ -> hiddenHosts.clear());
        getItems().addAll(new SeparatorMenuItem(), showAllItem);
    }

    private CheckMenuItem createHostItem(String hostName) {
        var menuItem = new CheckMenuItem(hostName);
        menuItem.setMnemonicParsing(false);
        menuItem.setSelected(!hiddenHosts.contains(hostName));
        menuItem.setOnAction(_ -> {
            if (menuItem.isSelected()) {
                hiddenHosts.remove(hostName);
            } else {
                hiddenHosts.add(hostName);
            }
        });
        return menuItem;
    }
}
