package dev.ironwright.workbench.trace.sequence;

import atlantafx.base.theme.Styles;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequence.Lane;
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
final class HostsMenu extends MenuButton {

    private final ObservableSet<String> hiddenHosts;

    HostsMenu(ObservableValue<Sequence> sequence, ObservableSet<String> hiddenHosts) {
        this.hiddenHosts = hiddenHosts;
        setId("shown-hosts");
        getStyleClass()
                .addAll(Styles.BUTTON_ICON, Styles.FLAT, "tweak-no-arrow", "no-arrow", "icon-menu");
        setTooltip(Buttons.tooltip(""));
        accessibleTextProperty().bind(getTooltip().textProperty());
        var lanes = sequence.map(Sequence::lanes);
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
        getItems().setAll(lanes.stream().map(lane -> item(lane.name())).toList());
        var showAll = new MenuItem("Show all");
        showAll.setDisable(hiddenLaneNames.isEmpty());
        showAll.setOnAction(_ -> hiddenHosts.clear());
        getItems().addAll(new SeparatorMenuItem(), showAll);
    }

    private CheckMenuItem item(String host) {
        var item = new CheckMenuItem(host);
        item.setMnemonicParsing(false);
        item.setSelected(!hiddenHosts.contains(host));
        item.setOnAction(_ -> {
            if (item.isSelected()) {
                hiddenHosts.remove(host);
            } else {
                hiddenHosts.add(host);
            }
        });
        return item;
    }
}
