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

    private final ObservableSet<String> hidden;

    HostsMenu(ObservableValue<Sequence> sequence, ObservableSet<String> hidden) {
        this.hidden = hidden;
        setId("shown-hosts");
        getStyleClass()
                .addAll(Styles.BUTTON_ICON, Styles.FLAT, "tweak-no-arrow", "no-arrow", "icon-menu");
        setTooltip(Buttons.tooltip(""));
        accessibleTextProperty().bind(getTooltip().textProperty());
        var lanes = sequence.map(Sequence::lanes);
        lanes.subscribe(this::rebuildItems);
        hidden.addListener((SetChangeListener<String>) _ -> rebuildItems(lanes.getValue()));
    }

    private void rebuildItems(List<Lane> lanes) {
        var missing = lanes.stream().map(Lane::name).filter(hidden::contains).toList();
        setGraphic(Icons.of(missing.isEmpty() ? Feather.EYE : Feather.EYE_OFF));
        getTooltip()
                .setText(
                        "Show or hide hosts"
                                + (missing.isEmpty()
                                        ? ""
                                        : "; hidden: " + String.join(", ", missing)));
        getItems().setAll(lanes.stream().map(lane -> item(lane.name())).toList());
        var showAll = new MenuItem("Show all");
        showAll.setDisable(missing.isEmpty());
        showAll.setOnAction(_ -> hidden.clear());
        getItems().addAll(new SeparatorMenuItem(), showAll);
    }

    private CheckMenuItem item(String host) {
        var item = new CheckMenuItem(host);
        item.setMnemonicParsing(false);
        item.setSelected(!hidden.contains(host));
        item.setOnAction(_ -> {
            if (item.isSelected()) {
                hidden.remove(host);
            } else {
                hidden.add(host);
            }
        });
        return item;
    }
}
