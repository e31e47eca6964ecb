package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Network;
import dev.ironwright.reports.options.ProgramName;
import dev.ironwright.workbench.controls.Buttons;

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

/// The collapsible form controls for search options, such as limits and reductions.
final class OptionsView extends VBox {

    private static final double INPUT_WIDTH = 132;
    private static final double COMBO_BOX_WIDTH = 172;
    private static final String MODEL_DEFAULT_LABEL = "model default";

    private final VBox rows = new VBox();

    OptionsView(OptionsViewModel model) {
        getStyleClass().add("form-fields");
        rows.spacingProperty().bind(spacingProperty());
        var deadlockCheckBox = new CheckBox("Report deadlocks");
        Buttons.setHelpText(
                deadlockCheckBox,
                "Reports an error if no action is enabled in a state that is not"
                        + " declared final.");
        deadlockCheckBox.selectedProperty().bindBidirectional(model.deadlockProperty());
        rows.getChildren()
                .addAll(
                        labelledRow(
                                "Network",
                                networkComboBox(model),
                                "Whether packets can be reordered, lost or duplicated."),
                        deadlockCheckBox,
                        labelledRow(
                                "Workers",
                                createTextField(model.workersProperty(), "", "workers"),
                                "Number of search threads."),
                        labelledRow(
                                "Max depth",
                                createTextField(model.maxDepthProperty(), "all", "max-depth"),
                                "Stops at this depth. Initial states have depth 1."),
                        labelledRow(
                                "Max states",
                                createTextField(model.maxStatesProperty(), "all", "max-states"),
                                "Stops after this many distinct states."),
                        labelledRow(
                                "Max time",
                                createTextField(model.maxTimeProperty(), "none", "max-time"),
                                "Time limit, such as 60s, 5m or 1h."));
        addSearchRows(model.strategy());
        // A folded option must not change a search unnoticed.
        var changes =
                model.commandLineFlags().map(it -> it.isEmpty() ? "default" : it.size() + " set");
        getChildren()
                .addAll(
                        new FoldHeader("Options", changes, "Set the search options", rows),
                        rows,
                        BoundFieldView.createErrorLabel(model.validationError()));
    }

    private void addSearchRows(SearchStrategyViewModel model) {
        rows.getChildren()
                .addAll(
                        labelledRow(
                                "Order",
                                comboBox(
                                        "search-order",
                                        model.orderProperty(),
                                        Order.values(),
                                        Order::label),
                                "The search algorithm. Host sets and symbolic search store sets of"
                                        + " states."),
                        labelledRow(
                                "Symmetry",
                                comboBox(
                                        "symmetry",
                                        model.symmetryProperty(),
                                        Plan.Symmetry.values(),
                                        SearchStrategyViewModel::label),
                                "Symmetry reduction merges states that differ only by"
                                        + " a permutation of interchangeable hosts or values."
                                        + " Auto enables it for large searches."),
                        labelledRow(
                                "Partial order",
                                comboBox(
                                        "por",
                                        model.partialOrderProperty(),
                                        Plan.PartialOrder.values(),
                                        SearchStrategyViewModel::label),
                                "Partial-order reduction skips redundant"
                                        + " interleavings. Auto enables it for large searches."),
                        labelledRow(
                                "Memory",
                                createTextField(model.memoryLimitProperty(), "auto", "memory"),
                                "Memory limit for the search, such as 512m or 4g."),
                        labelledRow(
                                "Checkpoint",
                                createTextField(
                                        model.checkpointFolderProperty(),
                                        "no folder",
                                        "checkpoint"),
                                "Saves the search to this folder every five minutes"
                                        + " and when it ends. To continue, run again with the"
                                        + " same folder and options, or use "
                                        + ProgramName.COMMAND
                                        + " resume."),
                        selectsSetsCheckBox(model),
                        randomSearchCheckBox(model),
                        exactCheckBox(model),
                        noOptimizationsCheckBox(model));
    }

    private static CheckBox selectsSetsCheckBox(SearchStrategyViewModel model) {
        var checkBox = new CheckBox("Switch to a faster search");
        checkBox.setId("selects-sets");
        Buttons.setHelpText(
                checkBox,
                "A large breadth-first search gives way to host sets or symbolic search where they"
                        + " are faster. They count no depth.");
        checkBox.selectedProperty().bindBidirectional(model.selectsSetsProperty());
        return checkBox;
    }

    private static CheckBox randomSearchCheckBox(SearchStrategyViewModel model) {
        var checkBox = new CheckBox("Also search at random");
        checkBox.setId("random-search");
        Buttons.setHelpText(
                checkBox,
                "A long check spends part of its time on random walks, which find deep bugs"
                        + " sooner.");
        checkBox.selectedProperty().bindBidirectional(model.randomSearchProperty());
        return checkBox;
    }

    private static CheckBox noOptimizationsCheckBox(SearchStrategyViewModel model) {
        var checkBox = new CheckBox("Disable optimizations");
        checkBox.setId("no-optimizations");
        Buttons.setHelpText(
                checkBox, "Disables every cache, shortcut and reduction, to confirm a verdict.");
        checkBox.selectedProperty().bindBidirectional(model.optimizationsDisabledProperty());
        return checkBox;
    }

    private static CheckBox exactCheckBox(SearchStrategyViewModel model) {
        var exactCheckBox = new CheckBox("Compare states exactly");
        exactCheckBox.setId("exact");
        Buttons.setHelpText(
                exactCheckBox,
                "Compares whole states instead of 64-bit fingerprints: takes more time and"
                        + " memory.");
        exactCheckBox.selectedProperty().bindBidirectional(model.exactComparisonProperty());
        return exactCheckBox;
    }

    private static <T> Node comboBox(
            String id, ObjectProperty<T> boundProperty, T[] choices, Function<T, String> labelOf) {
        var comboBox = new ComboBox<String>();
        Arrays.stream(choices).map(labelOf).forEach(comboBox.getItems()::add);
        comboBox.setPrefWidth(COMBO_BOX_WIDTH);
        comboBox.setId(id);
        boundProperty.subscribe(selectedValue -> comboBox.setValue(labelOf.apply(selectedValue)));
        comboBox.valueProperty()
                .subscribe(text ->
                        Arrays.stream(choices)
                                .filter(choice -> labelOf.apply(choice).equals(text))
                                .findFirst()
                                .ifPresent(boundProperty::set));
        return comboBox;
    }

    private static Node labelledRow(String labelText, Node input, String helpText) {
        var label = new Label(labelText);
        Buttons.setHelpText(label, helpText);
        label.setMaxWidth(Double.MAX_VALUE);
        label.setLabelFor(input);
        HBox.setHgrow(label, Priority.ALWAYS);
        var row = new HBox(8, label, input);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static TextField createTextField(
            StringProperty boundProperty, String prompt, String id) {
        var field = new TextField();
        field.setId(id);
        field.setPromptText(prompt);
        field.setAlignment(Pos.CENTER_RIGHT);
        field.setPrefWidth(INPUT_WIDTH);
        field.textProperty().bindBidirectional(boundProperty);
        return field;
    }

    private static Node networkComboBox(OptionsViewModel model) {
        var comboBox = new ComboBox<String>();
        comboBox.getItems().add(MODEL_DEFAULT_LABEL);
        Arrays.stream(Network.values()).map(Network::label).forEach(comboBox.getItems()::add);
        comboBox.setPrefWidth(COMBO_BOX_WIDTH);
        comboBox.setId("network");
        model.networkProperty()
                .subscribe(network ->
                        comboBox.setValue(network.map(Network::label).orElse(MODEL_DEFAULT_LABEL)));
        comboBox.valueProperty()
                .subscribe(label ->
                        model.networkProperty()
                                .set(
                                        Arrays.stream(Network.values())
                                                .filter(network -> network.label().equals(label))
                                                .findFirst()));
        return comboBox;
    }
}
