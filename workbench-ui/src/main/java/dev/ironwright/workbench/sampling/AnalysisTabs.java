package dev.ironwright.workbench.sampling;

import dev.ironwright.protocols.mutator.Mutant;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tab;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// Creates a tab for each analysis, such as simulation. A tab is selected when its analysis
/// starts.
public final class AnalysisTabs {

    private AnalysisTabs() {}

    /// Creates the tab for size estimation.
    public static Tab estimation(
            AnalysisViewModel model, Command estimate, Consumer<DisplayedTrace> openTrace) {
        var placeholder =
                new EmptyPane(
                        Feather.BAR_CHART_2,
                        "How many states are there?",
                        "Searches for ten seconds, or for Max time if set, then"
                                + " estimates the size of the state space and its main causes.");
        var header = new HBox(8, button(estimate, "estimate-size"));
        return tab("Size", new AnalysisView(model, header, placeholder, openTrace), model);
    }

    /// Creates the tab for random simulation.
    public static Tab simulation(
            AnalysisViewModel model,
            WalkFormViewModel form,
            Command simulate,
            Consumer<DisplayedTrace> openTrace) {
        var placeholder =
                new EmptyPane(
                        Feather.SHUFFLE,
                        "No simulation yet",
                        "Random simulation works for models of any size, but can miss"
                                + " rare bugs.");
        var guided = new CheckBox("Guided");
        guided.setId("walk-guided");
        guided.setTooltip(
                Buttons.tooltip(
                        "Steers every second walk toward rarely taken steps. When"
                                + " off, steps are chosen uniformly."));
        guided.selectedProperty().bindBidirectional(form.guidedProperty());
        var header = new HBox(8);
        header.getChildren().add(button(simulate, "walk-at-random"));
        addNumberField(header, "Walks", form.walksProperty(), "", "walk-count");
        addNumberField(header, "Max depth", form.depthProperty(), "", "walk-depth");
        addNumberField(header, "Seed", form.seedProperty(), "random", "walk-seed");
        header.getChildren().add(guided);
        return tab("Simulation", new AnalysisView(model, header, placeholder, openTrace), model);
    }

    /// Creates the tab for mutation testing.
    ///
    /// @param mutate starts the run
    /// @param showSource shows a mutated line in the editor
    public static Tab mutation(
            Analyses analyses, Command mutate, Consumer<Mutant.Place> showSource) {
        var model = analyses.mutation();
        var header = new HBox(8, button(mutate, "mutate"));
        var body = new MutantsView(analyses, showSource);
        return tab("Mutants", new AnalysisView(model, header, body), model);
    }

    /// Creates the tab for code generation.
    public static Tab generation(
            AnalysisViewModel model, Command generate, Consumer<DisplayedTrace> openTrace) {
        var placeholder =
                new EmptyPane(
                        Feather.PACKAGE,
                        "No implementation yet",
                        "Generates a Maven project and tests it against every"
                                + " explored transition before saving it.");
        var header = new HBox(8, button(generate, "generate"));
        return tab(
                "Implementation", new AnalysisView(model, header, placeholder, openTrace), model);
    }

    /// Creates the tab that reduces a trace to atomic steps.
    public static Tab reduction(
            AnalysisViewModel model, Command reduce, Consumer<DisplayedTrace> openTrace) {
        var placeholder =
                new EmptyPane(
                        Feather.MINIMIZE_2,
                        "Are steps atomic?",
                        "Randomly interleaves the trace's sends and receives, then"
                                + " reorders commuting events to restore atomic steps.");
        var header = new HBox(8, button(reduce, "reduce"));
        return tab("Atomic", new AnalysisView(model, header, placeholder, openTrace), model);
    }

    private static Tab tab(String name, AnalysisView view, AnalysisViewModel model) {
        var tab = new Tab(name, view);
        model.isBusy()
                .subscribe(working -> {
                    if (working && tab.getTabPane() != null) {
                        tab.getTabPane().getSelectionModel().select(tab);
                    }
                });
        return tab;
    }

    private static Button button(Command command, String id) {
        var button = command.button();
        button.setId(id);
        return button;
    }

    private static void addNumberField(
            HBox header, String name, StringProperty value, String prompt, String id) {
        var field = new TextField();
        field.setId(id);
        field.setPromptText(prompt);
        field.setPrefWidth(88);
        field.textProperty().bindBidirectional(value);
        var label = new Label(name);
        label.setMinWidth(Label.USE_PREF_SIZE);
        label.setLabelFor(field);
        var box = new HBox(6, label, field);
        box.setAlignment(Pos.CENTER_LEFT);
        header.getChildren().add(box);
    }
}
