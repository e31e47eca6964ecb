package dev.ironwright.workbench.picture;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.DiagramSelector.Diagram;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ShapeNodeFactory;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.binding.BooleanExpression;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.function.IntConsumer;

/// The overview of a trace, and on request the model's whole picture of the selected state.
final class OverviewView extends VBox {

    private final OverviewViewModel viewModel;
    private final ObservableValue<Palette> palette;
    private final OverviewGrid grid;
    private final Label size = new Label();
    private final MenuButton grouping = new MenuButton();

    /// @param picture the picture of the selected state
    /// @param onSelect selects the state with an index
    /// @param visibility true while the view is visible
    OverviewView(
            OverviewViewModel viewModel,
            Diagram picture,
            ObservableValue<Palette> palette,
            IntConsumer onSelect,
            ObservableValue<Boolean> visibility) {
        this.viewModel = viewModel;
        this.palette = palette;
        grid = new OverviewGrid(onSelect);
        getStyleClass().add("overview");
        setMinSize(0, 0);
        grouping.setId("overview-grouping");
        grouping.setMnemonicParsing(false);
        grouping.getStyleClass().add(Styles.FLAT);
        var split = Panes.verticalSplit(grid);
        VBox.setVgrow(split, Priority.ALWAYS);
        var tools =
                new HBox(size, Panes.spacer(), grouping, pictureToggle(picture, split, visibility));
        tools.getStyleClass().add("overview-tools");
        getChildren().setAll(split, tools);
        viewModel.tableProperty().subscribe(_ -> showTable());
        palette.subscribe((_, _) -> showTable());
        viewModel.selectedStateIndexProperty().subscribe(grid::select);
        visibility.subscribe(viewModel::setVisible);
    }

    private static ToggleButton pictureToggle(
            Diagram picture, SplitPane split, ObservableValue<Boolean> visibility) {
        var toggle = new ToggleButton(picture.name());
        toggle.setId("show-picture");
        toggle.getStyleClass().addAll(Styles.FLAT, "diagram-choice");
        Buttons.setHelpText(toggle, "Show the selected state with its packets, to zoom or save it");
        picture.isAvailable().subscribe(isAvailable -> Panes.setShown(toggle, isAvailable));
        var isShown =
                BooleanExpression.booleanExpression(visibility)
                        .and(BooleanExpression.booleanExpression(picture.isAvailable()))
                        .and(toggle.selectedProperty());
        // The sources of a binding refer to it only weakly.
        toggle.setUserData(isShown);
        var node = picture.nodeFactory().apply(isShown);
        isShown.subscribe(shown -> {
            if (shown) {
                split.getItems().add(node);
                split.setDividerPositions(0.6);
            } else {
                split.getItems().remove(node);
            }
        });
        return toggle;
    }

    private void showTable() {
        var table = viewModel.tableProperty().get();
        grouping.getItems().clear();
        if (table.isEmpty()) {
            grid.clear();
            size.setText("");
        } else {
            var overview = table.get().overview();
            grid.show(table.get(), ShapeNodeFactory.of(palette.getValue()));
            size.setText(overview.describe());
            grouping.setText(groupingText(overview.groupField()));
            overview.groupFields().forEach(this::addGrouping);
            addGrouping("");
        }
        Panes.setShown(grouping, grouping.getItems().size() > 1);
    }

    private void addGrouping(String field) {
        var item = new MenuItem(groupingText(field));
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> viewModel.groupBy(field));
        grouping.getItems().add(item);
    }

    private static String groupingText(String field) {
        return field.isEmpty() ? "Not grouped" : "By " + field;
    }
}
