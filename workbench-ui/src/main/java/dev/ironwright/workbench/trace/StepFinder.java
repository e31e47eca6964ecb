package dev.ironwright.workbench.trace;

import com.google.common.base.Suppliers;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;

import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

/// The field that finds steps. Below it, a list shows the matching steps, or all on request.
public final class StepFinder extends VBox {

    private final TraceViewModel viewModel;
    private final TextField searchField = new TextField();
    private final BooleanProperty listsAllSteps = new SimpleBooleanProperty();
    private final BooleanProperty listsSteps = new SimpleBooleanProperty();

    public StepFinder(TraceViewModel viewModel) {
        this.viewModel = viewModel;
        searchField.setId("find-steps");
        searchField.setPromptText("Find: 12, a host, a field…");
        Buttons.setHelpText(
                searchField,
                "Filter steps by action, host, message or changed field ("
                        + Shortcut.GO_TO.text()
                        + "). Enter jumps to the next match or to a state number.");
        searchField.textProperty().bindBidirectional(viewModel.searchQueryProperty());
        searchField.setOnAction(_ -> viewModel.goToNextMatch());
        HBox.setHgrow(searchField, Priority.ALWAYS);
        var searchBar = new HBox(4, searchField, createListButton());
        searchBar.setAlignment(Pos.CENTER_LEFT);
        searchBar.getStyleClass().add("tab-head");
        getChildren().add(searchBar);
        // Until it is needed, the list costs a step no time.
        var stepsView = Suppliers.memoize(this::addStepsView);
        listsSteps.subscribe((_, isListed) -> Panes.setShown(stepsView.get(), isListed));
    }

    private StepsView addStepsView() {
        var stepsView = new StepsView(viewModel);
        stepsView
                .prefHeightProperty()
                .bind(
                        parentProperty()
                                .flatMap(Node::layoutBoundsProperty)
                                .map(it -> it.getHeight() * 0.4)
                                .orElse(0.0));
        getChildren().add(stepsView);
        return stepsView;
    }

    private Button createListButton() {
        var button =
                Buttons.iconButton(
                        Feather.LIST,
                        "Show or hide the list of all steps, with their watched values",
                        () -> listsAllSteps.set(!listsAllSteps.get()));
        button.setId("list-steps");
        button.setFocusTraversable(true);
        listsSteps.bind(
                Bindings.createBooleanBinding(
                        () ->
                                listsAllSteps.get()
                                        || TraceViewModel.isTextQuery(searchField.getText()),
                        listsAllSteps,
                        searchField.textProperty()));

        return button;
    }

    public void focusSearch() {
        searchField.requestFocus();
        searchField.selectAll();
    }
}
