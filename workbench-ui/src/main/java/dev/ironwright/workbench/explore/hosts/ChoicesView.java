package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel.LoadStatus;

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
public final class ChoicesView extends VBox {

    private final ChoicesViewModel model;
    private final ListView<Choice> list = new ListView<>();

    public ChoicesView(ChoicesViewModel model) {
        this.model = model;
        getStyleClass().add("choices");
        list.getStyleClass().add("choice-list");
        list.setAccessibleText("Actions");
        list.setCellFactory(_ -> new ChoiceCell(model));
        list.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY) {
                takeSelected();
            }
        });
        list.addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().addAll(header(), filterBar(), list);
        model.lines().subscribe(this::show);
        model.statusProperty().subscribe(status -> list.setPlaceholder(placeholder(status)));
    }

    /// Takes the focus, so that the arrow keys choose at once.
    public void focus() {
        list.requestFocus();
    }

    private HBox header() {
        var count = new Label();
        count.getStyleClass().add("badge-quiet");
        model.lines().subscribe(_ -> count.setText("%d enabled".formatted(model.countEnabled())));
        var disabled = new CheckBox("Disabled");
        disabled.setId("disabled-too");
        disabled.setTooltip(Buttons.tooltip("Also list disabled actions and their reasons"));
        disabled.selectedProperty().bindBidirectional(model.showDisabledProperty());
        disabled.setMinWidth(USE_PREF_SIZE);
        var randomButton =
                Buttons.icon(Feather.SHUFFLE, "A random step (Ctrl+R)", model::takeRandomStep);
        randomButton.setId("random-step");
        var header =
                new HBox(Panes.heading("Actions"), count, Panes.spacer(), randomButton, disabled);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private HBox filterBar() {
        var filter = new TextField();
        filter.setId("choice-filter");
        filter.setPromptText("Filter: action, host, packet…");
        filter.textProperty().bindBidirectional(model.filterProperty());
        HBox.setHgrow(filter, Priority.ALWAYS);
        var line = new HBox(filter);
        line.getStyleClass().add("tab-head");
        return line;
    }

    private void show(List<Choice> lines) {
        list.getItems().setAll(lines);
        list.getSelectionModel().clearSelection();
        if (getScene() != null) {
            list.scrollTo(0);
        }
    }

    private void onKeyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
            takeSelected();
            event.consume();
        }
    }

    private void takeSelected() {
        var selected = list.getSelectionModel().getSelectedItem();
        if (selected != null) {
            model.take(selected);
        }
    }

    private static Node placeholder(LoadStatus status) {
        return switch (status) {
            case NOTHING, WAITING -> new Label("Evaluating actions…");
            case ENABLED, ALL ->
                    new EmptyPane(
                            Feather.FILTER,
                            "No actions to show",
                            "No action is enabled in this state, or none matches the filter.");
            case FAILED ->
                    new EmptyPane(
                            Feather.ALERT_TRIANGLE,
                            "Model error in this state",
                            "See the error above. Step back to continue exploring.");
        };
    }
}
