package dev.ironwright.workbench.start;

import atlantafx.base.theme.Styles;

import javafx.geometry.Pos;
import javafx.scene.Node;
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

/// The page shown before a model is open, with a first example, New, Open, further examples and the course.
public final class StartPage extends ScrollPane {

    private static final double MAX_WIDTH = 960;

    /// Creates the page.
    ///
    /// @param actionButtons the buttons above the examples
    public StartPage(List<Button> actionButtons, GuideViewModel guide, Node lessonList) {
        var sections = new HBox(16);
        Example.SECTIONS.forEach(it -> sections.getChildren().add(createSection(it, guide::open)));
        var buttonPane = new FlowPane(8, 8);
        buttonPane.getChildren().addAll(actionButtons);
        var titleBox =
                new VBox(
                        2,
                        styledLabel("Ironwright", "start-title"),
                        styledLabel(
                                "Check, prove and export distributed protocols written in Java",
                                "quiet"));
        var firstCard = createExampleCard(Example.FIRST, guide::open);
        firstCard.getStyleClass().addAll(Styles.ACCENT, "first-example");
        var header = new FlowPane(32, 12, titleBox, firstCard);
        var contentColumn = new VBox(header, buttonPane, sections, lessonList);
        contentColumn.getStyleClass().add("start-column");
        contentColumn.setMaxSize(MAX_WIDTH, USE_PREF_SIZE);
        contentColumn.setMinHeight(USE_PREF_SIZE);
        setContent(new StackPane(contentColumn));
        setFitToWidth(true);
        setFitToHeight(true);
        getStyleClass().add("start-page");
    }

    private static VBox createSection(Example.Section section, Consumer<Example> onOpen) {
        var header =
                new VBox(
                        2,
                        styledLabel(section.heading(), "start-heading"),
                        styledLabel(section.hint(), "quiet"));
        var column = new VBox(4, header);
        section.examples().forEach(it -> column.getChildren().add(createExampleCard(it, onOpen)));
        // All columns get the same width.
        column.setMinWidth(0);
        column.setPrefWidth(0);
        HBox.setHgrow(column, Priority.ALWAYS);
        return column;
    }

    private static Button createExampleCard(Example example, Consumer<Example> onOpen) {
        var descriptionLabel = styledLabel(example.description(), "quiet");
        descriptionLabel.setWrapText(true);
        var cardContent =
                new VBox(1, styledLabel(example.title(), "example-title"), descriptionLabel);
        var cardButton = new Button(example.title(), cardContent);
        cardButton.setId("example-" + example.name().replaceAll("[/:]", "-"));
        cardButton.getStyleClass().add("example");
        cardButton.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        cardButton.setAlignment(Pos.TOP_LEFT);
        cardButton.setAccessibleHelp(example.description());
        cardButton.setOnAction(_ -> onOpen.accept(example));
        cardButton.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);

        return cardButton;
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
