package dev.ironwright.workbench.trace.sequence;

import atlantafx.base.theme.Styles;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multisets;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagram.Lane;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// A menu that shows or hides individual hosts and actions in a sequence diagram.
public final class HostVisibilityMenu extends MenuButton {

    private final ObservableSet<String> hiddenHosts;
    private final ObservableSet<String> hiddenActions;
    private final Menu actionsMenu = new Menu("Actions");

    HostVisibilityMenu(
            ObservableValue<SequenceDiagram> sequence,
            ObservableSet<String> hiddenHosts,
            ObservableSet<String> hiddenActions) {
        this.hiddenHosts = hiddenHosts;
        this.hiddenActions = hiddenActions;
        setId("shown-hosts");
        getStyleClass()
                .addAll(Styles.BUTTON_ICON, Styles.FLAT, "tweak-no-arrow", "no-arrow", "icon-menu");
        setTooltip(Buttons.createTooltip(""));
        accessibleTextProperty().bind(getTooltip().textProperty());
        var lanes = sequence.map(SequenceDiagram::lanes);
        lanes.subscribe(this::rebuildItems);
        hiddenHosts.addListener((SetChangeListener<String>) _ -> rebuildItems(lanes.getValue()));
        hiddenActions.addListener((SetChangeListener<String>) _ -> rebuildItems(lanes.getValue()));
        setOnShowing(_ -> fillActionsMenu(sequence.getValue()));
    }

    /// Opens the menu among a diagram's buttons, and gives it the focus.
    public static void openIn(Node diagramButtons) {
        if (diagramButtons.lookup("#shown-hosts") instanceof HostVisibilityMenu menu) {
            menu.requestFocus();
            menu.show();
        }
    }

    /// Fills the actions menu with one item for each action in the sequence diagram, the most
    /// frequent first.
    private void fillActionsMenu(SequenceDiagram sequence) {
        var actionNames =
                sequence.rows().stream()
                        .flatMap(row -> row.actionName().stream())
                        .collect(ImmutableMultiset.toImmutableMultiset());
        actionsMenu
                .getItems()
                .setAll(
                        Multisets.copyHighestCountFirst(actionNames).entrySet().stream()
                                .map(entry ->
                                        createItem(
                                                String.format(
                                                        Locale.ROOT,
                                                        "%s (%,d)",
                                                        entry.getElement(),
                                                        entry.getCount()),
                                                entry.getElement(),
                                                hiddenActions))
                                .toList());
        actionsMenu.setDisable(actionNames.isEmpty());
    }

    private void rebuildItems(List<Lane> lanes) {
        var hiddenNames =
                Stream.concat(
                                lanes.stream().map(Lane::name).filter(hiddenHosts::contains),
                                hiddenActions.stream())
                        .toList();
        setGraphic(Icons.of(hiddenNames.isEmpty() ? Feather.EYE : Feather.EYE_OFF));
        getTooltip()
                .setText(
                        "Show or hide hosts and actions"
                                + (hiddenNames.isEmpty()
                                        ? ""
                                        : "; hidden: " + String.join(", ", hiddenNames)));
        getItems()
                .setAll(
                        lanes.stream()
                                .map(lane -> createItem(lane.name(), lane.name(), hiddenHosts))
                                .toList());
        var showAllItem = new MenuItem("Show all");
        showAllItem.setDisable(hiddenNames.isEmpty());
        showAllItem.setOnAction(_ -> {
            hiddenHosts.clear();
            hiddenActions.clear();
        });
        getItems().addAll(new SeparatorMenuItem(), actionsMenu, showAllItem);
    }

    private static CheckMenuItem createItem(String text, String name, Set<String> hiddenNames) {
        var menuItem = new CheckMenuItem(text);
        menuItem.setMnemonicParsing(false);
        menuItem.setSelected(!hiddenNames.contains(name));
        menuItem.setOnAction(_ -> {
            if (menuItem.isSelected()) {
                hiddenNames.remove(name);
            } else {
                hiddenNames.add(name);
            }
        });
        return menuItem;
    }
}
