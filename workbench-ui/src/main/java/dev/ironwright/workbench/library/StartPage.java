package dev.ironwright.workbench.library;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.function.Consumer;

/// The page shown before a model is open, with New, Open and a few built-in examples.
public final class StartPage extends ScrollPane {

    private record Example(String modelNameOrPath, String title, String description) {}

    private static final double MAX_WIDTH = 860;

    private static final List<Example> VIEW_CHANGES =
            List.of(
                    new Example(
                            "iron-rsl",
                            "IronRSL",
                            "IronFleet's Paxos-based replicated state machine"),
                    new Example(
                            "viewstamped-replication",
                            "Viewstamped Replication",
                            "Primary-backup replication with recovery"),
                    new Example("raft", "Raft", "Leader election and log replication"));

    private static final List<Example> SMALL_MODELS =
            List.of(
                    new Example("lock", "Lock", "A distributed lock with only two actions"),
                    new Example(
                            "two-phase-commit",
                            "Two-phase commit",
                            "All participants commit, or all abort"),
                    new Example("paxos", "Paxos", "Majority agreement on a single value"));

    /// Creates the page.
    ///
    /// @param actions the buttons above the examples
    /// @param exploreModel opens a model on the Explore page
    /// @param openModel opens a model in the editor
    public StartPage(
            List<Button> actions, Consumer<String> exploreModel, Consumer<String> openModel) {
        var buttons = new FlowPane(8, 8);
        buttons.getChildren().addAll(actions);
        var title =
                new VBox(
                        2,
                        label("Ironwright", "start-title"),
                        label(
                                "A model checker for distributed protocols written in Java",
                                "quiet"));
        var column =
                new VBox(
                        title,
                        buttons,
                        section(
                                "Explore a view change",
                                "Commit a request, stop the leader, and watch another take over.",
                                VIEW_CHANGES,
                                exploreModel),
                        section(
                                "Check a small model",
                                "Read the source, then press F5 to check every reachable state.",
                                SMALL_MODELS,
                                openModel));
        column.getStyleClass().add("start-column");
        column.setMaxSize(MAX_WIDTH, USE_PREF_SIZE);
        column.setMinHeight(USE_PREF_SIZE);
        setContent(new StackPane(column));
        setFitToWidth(true);
        setFitToHeight(true);
        getStyleClass().add("start-page");
    }

    private static VBox section(
            String heading, String hint, List<Example> examples, Consumer<String> openModel) {
        var cards = new HBox(10);
        examples.forEach(example -> cards.getChildren().add(card(example, openModel)));
        return new VBox(
                8, new VBox(2, label(heading, "start-heading"), label(hint, "quiet")), cards);
    }

    private static Button card(Example example, Consumer<String> openModel) {
        var description = label(example.description(), "quiet");
        description.setWrapText(true);
        var text = new VBox(3, label(example.title(), "example-title"), description);
        var card = new Button(example.title(), text);
        card.setId("example-" + example.modelNameOrPath());
        card.getStyleClass().add("example");
        card.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        card.setAlignment(Pos.TOP_LEFT);
        card.setAccessibleHelp(example.description());
        card.setOnAction(_ -> openModel.accept(example.modelNameOrPath()));
        // All cards in a row get the same width.
        card.setMinWidth(0);
        card.setPrefWidth(0);
        card.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(card, Priority.ALWAYS);
        return card;
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
