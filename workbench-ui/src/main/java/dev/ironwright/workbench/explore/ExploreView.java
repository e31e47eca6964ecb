package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.DiagramChoice;
import dev.ironwright.workbench.controls.DiagramChoice.Diagram;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.detail.ChainsView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.sequence.SequenceView;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The Explore page, where the user steps through a model by choosing actions.
public final class ExploreView extends StackPane {

    private final ExploreViewModel model;
    private final ChoicesView choices;
    private boolean placed;

    public ExploreView(
            ExploreViewModel model,
            ObservableValue<Palette> palette,
            Choosers choosers,
            ObservableValue<List<LibraryEntry>> library,
            ExploreContext context) {
        this.model = model;
        choices = new ChoicesView(model.choices());
        getStyleClass().add("explore");
        var panes =
                new SplitPane(
                        left(),
                        middle(new SequenceView(model.path(), palette), context.diagrams()),
                        right());
        var standing =
                new ExploreStatusView(model, context.old(), context.begin(), context.replay());
        var body = new VBox(standing, panes);
        VBox.setVgrow(panes, Priority.ALWAYS);
        var none = none();
        var stack = new StackPane(none, body);
        VBox.setVgrow(stack, Priority.ALWAYS);
        getChildren().add(new VBox(new ExploreToolbar(model, choosers, library, context), stack));
        Runnable update =
                () -> {
                    var shown =
                            model.visits().isPresent()
                                    || model.scenario().questions().question().isPresent()
                                    || !model.problemProperty().get().isEmpty()
                                    || !model.scenario().toldProperty().get().isEmpty();
                    Panes.show(body, shown);
                    Panes.show(none, !shown);
                    placeOnce(panes);
                };
        model.movesProperty().subscribe(update);
        model.problemProperty().subscribe(update);
        model.scenario().questions().openedProperty().subscribe(update);
        model.scenario().toldProperty().subscribe(update);
        update.run();
    }

    /// Takes the focus, so that the keys choose at once.
    public void focus() {
        choices.focus();
    }

    /// What is shown first has no size before it is laid out, and shares it out in its own way then.
    private void placeOnce(SplitPane panes) {
        if (!placed && getScene() != null && model.visits().isPresent()) {
            placed = true;
            Panes.afterLayout(
                    this,
                    () -> Panes.afterLayout(this, () -> panes.setDividerPositions(0.25, 0.68)));
        }
    }

    private static EmptyPane none() {
        return new EmptyPane(
                Feather.COMPASS,
                "No model to explore",
                "Open a protocol from the library to step through it, or open a"
                        + " scenario and continue from any of its steps.");
    }

    private SplitPane left() {
        var questions = model.scenario().questions();
        var question = new QuestionPane(questions);
        questions
                .openedProperty()
                .subscribe(_ -> {
                    Panes.show(question, questions.question().isPresent());
                    Panes.show(choices, questions.question().isEmpty());
                });
        var split = new SplitPane(new StackPane(choices, question), new VisitsView(model));
        split.setOrientation(Orientation.VERTICAL);
        split.setMinWidth(230);
        split.setDividerPositions(0.6);
        return split;
    }

    private static VBox middle(SequenceView diagram, List<Diagram> others) {
        var choice = new DiagramChoice("Sequence", diagram, others);
        var buttons = diagram.buttons();
        choice.isFirst().subscribe(now -> Panes.show(buttons, now));
        var head = new HBox(choice, Panes.spacer(), buttons);
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("pane-head");
        return new VBox(head, choice.diagrams());
    }

    private TabPane right() {
        var chains = tab("Chains", new ChainsView(model.chains()));
        chains.selectedProperty().subscribe(model.chains()::watch);
        var tabs =
                new TabPane(
                        tab("State", new StateView(model.path())),
                        tab("Packets", new PacketsPane(model)),
                        tab("Scenario", new ScenarioView(model)),
                        chains);
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().addAll("state-tabs", "explore-tabs");
        tabs.setMinWidth(280);
        model.choices()
                .packets()
                .subscribe(rows ->
                        tabs.getTabs()
                                .get(1)
                                .setText(
                                        rows.isEmpty()
                                                ? "Packets"
                                                : "Packets (%d)".formatted(rows.size())));
        return tabs;
    }

    private static Tab tab(String name, Node content) {
        return new Tab(name, content);
    }
}
