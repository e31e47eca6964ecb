package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.options.Program;
import dev.ironwright.protocols.Network;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.Arrays;
import java.util.function.Function;

/// The form controls for search options, such as limits and reductions.
final class OptionsView extends VBox {

    private static final double INPUT_WIDTH = 132;
    private static final double CHOICE_WIDTH = 172;
    private static final String MODEL_DEFAULT = "model default";

    OptionsView(OptionsViewModel model) {
        getStyleClass().add("form-fields");
        var deadlock = new CheckBox("Report deadlocks");
        Buttons.setHelp(
                deadlock,
                "Reports an error if no action is enabled in a state that is not"
                        + " declared final.");
        deadlock.selectedProperty().bindBidirectional(model.deadlockProperty());
        getChildren()
                .addAll(
                        Panes.heading("Options"),
                        row(
                                "Network",
                                networkChoice(model),
                                "Whether packets can be reordered, lost or duplicated."),
                        deadlock,
                        row(
                                "Workers",
                                text(model.workersProperty(), "", "workers"),
                                "Number of search threads."),
                        row(
                                "Max depth",
                                text(model.maxDepthProperty(), "all", "max-depth"),
                                "Stops at this depth. Initial states have depth 1."),
                        row(
                                "Max states",
                                text(model.maxStatesProperty(), "all", "max-states"),
                                "Stops after this many distinct states."),
                        row(
                                "Max time",
                                text(model.maxTimeProperty(), "none", "max-time"),
                                "Time limit, such as 60s, 5m or 1h."));
        addSearchRows(model.strategy());
        getChildren().add(FieldView.problemLabel(model.problem()));
    }

    private void addSearchRows(SearchStrategyViewModel model) {
        getChildren()
                .addAll(
                        row(
                                "Order",
                                comboBox(
                                        "search-order",
                                        model.orderProperty(),
                                        Order.values(),
                                        Order::label),
                                "The search algorithm. Symbolic search stores sets of states as"
                                        + " decision diagrams."),
                        row(
                                "Symmetry",
                                comboBox(
                                        "symmetry",
                                        model.symmetryProperty(),
                                        Plan.Symmetry.values(),
                                        SearchStrategyViewModel::label),
                                "Symmetry reduction merges states that differ only by"
                                        + " a permutation of interchangeable hosts or values."
                                        + " Auto enables it for large searches."),
                        row(
                                "Partial order",
                                comboBox(
                                        "por",
                                        model.partialOrderProperty(),
                                        Plan.PartialOrder.values(),
                                        SearchStrategyViewModel::label),
                                "Partial-order reduction skips redundant"
                                        + " interleavings. Auto enables it for large searches."),
                        row(
                                "Memory",
                                text(model.memoryProperty(), "auto", "memory"),
                                "Memory limit for the search, such as 512m or 4g."),
                        row(
                                "Checkpoint",
                                text(model.checkpointFolderProperty(), "no folder", "checkpoint"),
                                "Saves the search to this folder every five minutes"
                                        + " and when it ends. To continue, run again with the"
                                        + " same folder and options, or use "
                                        + Program.COMMAND
                                        + " resume."),
                        exactBox(model),
                        noOptimizationsBox(model));
    }

    private static CheckBox noOptimizationsBox(SearchStrategyViewModel model) {
        var box = new CheckBox("Disable optimizations");
        box.setId("no-optimizations");
        Buttons.setHelp(box, "Disables every cache, shortcut and reduction, to confirm a verdict.");
        box.selectedProperty().bindBidirectional(model.unoptimizedProperty());
        return box;
    }

    private static CheckBox exactBox(SearchStrategyViewModel model) {
        var exactCheckBox = new CheckBox("Compare states exactly");
        exactCheckBox.setId("exact");
        Buttons.setHelp(
                exactCheckBox,
                "Compares whole states instead of 64-bit fingerprints: takes more time and"
                        + " memory.");
        exactCheckBox.selectedProperty().bindBidirectional(model.exactProperty());
        return exactCheckBox;
    }

    private static <T> Node comboBox(
            String id, ObjectProperty<T> value, T[] values, Function<T, String> label) {
        var box = new ComboBox<String>();
        Arrays.stream(values).map(label).forEach(box.getItems()::add);
        box.setPrefWidth(CHOICE_WIDTH);
        box.setId(id);
        value.subscribe(selected -> box.setValue(label.apply(selected)));
        box.valueProperty()
                .subscribe(text ->
                        Arrays.stream(values)
                                .filter(each -> label.apply(each).equals(text))
                                .findFirst()
                                .ifPresent(value::set));
        return box;
    }

    private static Node row(String name, Node input, String tip) {
        var label = new Label(name);
        Buttons.setHelp(label, tip);
        label.setMaxWidth(Double.MAX_VALUE);
        label.setLabelFor(input);
        HBox.setHgrow(label, Priority.ALWAYS);
        var row = new HBox(8, label, input);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static TextField text(StringProperty value, String prompt, String id) {
        var field = new TextField();
        field.setId(id);
        field.setPromptText(prompt);
        field.setAlignment(Pos.CENTER_RIGHT);
        field.setPrefWidth(INPUT_WIDTH);
        field.textProperty().bindBidirectional(value);
        return field;
    }

    private static Node networkChoice(OptionsViewModel model) {
        var box = new ComboBox<String>();
        box.getItems().add(MODEL_DEFAULT);
        Arrays.stream(Network.values()).map(Network::label).forEach(box.getItems()::add);
        box.setPrefWidth(CHOICE_WIDTH);
        box.setId("network");
        model.networkProperty()
                .subscribe(kind -> box.setValue(kind.map(Network::label).orElse(MODEL_DEFAULT)));
        box.valueProperty()
                .subscribe(label ->
                        model.networkProperty()
                                .set(
                                        Arrays.stream(Network.values())
                                                .filter(kind -> kind.label().equals(label))
                                                .findFirst()));
        return box;
    }
}
