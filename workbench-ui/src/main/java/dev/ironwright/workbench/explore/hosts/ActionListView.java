package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel.LoadStatus;
import dev.ironwright.workbench.platform.Shortcut;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The Explore page's action list. A click or Enter takes a step; disabled actions are greyed
/// out.
public final class ActionListView extends VBox {

    private final ActionListViewModel viewModel;
    private final ListView<ActionListRow> listView = new ListView<>();

    public ActionListView(ActionListViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().add("choices");
        listView.getStyleClass().add("choice-list");
        listView.setAccessibleText("Actions");
        listView.setCellFactory(_ -> new ActionListCell());
        listView.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY) {
                takeSelectedStep();
            }
        });
        listView.addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        VBox.setVgrow(listView, Priority.ALWAYS);
        getChildren().addAll(createHeader(), createFilterBar(), listView);
        viewModel.visibleRows().when(Panes.isShown(this)).subscribe(this::showRows);
        viewModel
                .loadStatusProperty()
                .when(Panes.isShown(this))
                .subscribe(loadStatus -> listView.setPlaceholder(placeholderFor(loadStatus)));
    }

    private HBox createHeader() {
        var countLabel = new Label();
        countLabel.getStyleClass().add("badge-quiet");
        viewModel
                .visibleRows()
                .when(Panes.isShown(this))
                .subscribe(_ ->
                        countLabel.setText("%s enabled".formatted(viewModel.countEnabledSteps())));
        var showDisabledCheckBox = new CheckBox("Why not?");
        showDisabledCheckBox.setId("disabled-too");
        showDisabledCheckBox.setTooltip(
                Buttons.createTooltip("Also list disabled actions and their reasons"));
        showDisabledCheckBox
                .selectedProperty()
                .bindBidirectional(viewModel.showDisabledActionsProperty());
        showDisabledCheckBox.setMinWidth(USE_PREF_SIZE);
        var randomButton =
                Buttons.iconButton(
                        Feather.SHUFFLE,
                        Shortcut.RANDOM_STEP.label("A random step"),
                        viewModel::takeRandomStep);
        randomButton.setId("random-step");
        var header = new HBox(countLabel, Panes.spacer(), randomButton, showDisabledCheckBox);

        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private HBox createFilterBar() {
        var filterField = new TextField();
        filterField.setId("choice-filter");
        filterField.setPromptText("Filter: action, host, packet…");
        filterField.textProperty().bindBidirectional(viewModel.filterTextProperty());
        HBox.setHgrow(filterField, Priority.ALWAYS);
        var filterRow = new HBox(filterField);
        filterRow.getStyleClass().add("tab-head");
        return filterRow;
    }

    private void showRows(List<ActionListRow> rows) {
        listView.getItems().setAll(rows);
        listView.getSelectionModel().clearSelection();
        if (getScene() != null) {
            listView.scrollTo(0);
        }
    }

    private void onKeyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
            takeSelectedStep();
            event.consume();
        }
    }

    private void takeSelectedStep() {
        var selectedRow = listView.getSelectionModel().getSelectedItem();
        if (selectedRow != null) {
            viewModel.takeStep(selectedRow);
        }
    }

    private static Node placeholderFor(LoadStatus loadStatus) {
        return switch (loadStatus) {
            case NOTHING, WAITING -> new Label("Evaluating actions…");
            case ENABLED, ALL ->
                    new PlaceholderPane(
                            Feather.FILTER,
                            "No actions to show",
                            "No action is enabled in this state, or none matches the filter.");
            case FAILED ->
                    new PlaceholderPane(
                            Feather.ALERT_TRIANGLE,
                            "Model error in this state",
                            "See the error above. Step back to continue exploring.");
        };
    }
}
