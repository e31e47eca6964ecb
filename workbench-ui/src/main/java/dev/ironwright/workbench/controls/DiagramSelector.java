package dev.ironwright.workbench.controls;

import atlantafx.base.theme.Styles;

import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Toggle buttons that select one of several diagrams.
public final class DiagramSelector extends HBox {

    private final StackPane diagramStack = new StackPane();
    private final ToggleGroup toggleGroup = new ToggleGroup();
    private final ToggleButton firstDiagramButton;
    private boolean hasUserChosen;

    /// A selectable diagram.
    ///
    /// @param isAvailable whether the diagram is available
    /// @param nodeFactory creates the diagram's node, given its observable visibility
    public record Diagram(
            String name,
            ObservableValue<Boolean> isAvailable,
            Function<ObservableValue<Boolean>, Node> nodeFactory) {

        /// Creates a diagram that is always available.
        public Diagram(String name, Function<ObservableValue<Boolean>, Node> nodeFactory) {
            this(name, new SimpleBooleanProperty(true), nodeFactory);
        }
    }

    /// @param initialDiagram the diagram that is shown at first
    public DiagramSelector(String name, Node initialDiagram, List<Diagram> otherDiagrams) {
        setAlignment(Pos.CENTER_LEFT);
        diagramStack.setMinSize(0, 0);
        VBox.setVgrow(diagramStack, Priority.ALWAYS);
        firstDiagramButton = addDiagram(new Diagram(name, _ -> initialDiagram));
        toggleGroup.selectToggle(firstDiagramButton);
        for (var diagram : otherDiagrams) {
            var button = addDiagram(diagram);
            diagram.isAvailable()
                    .subscribe(isAvailable -> {
                        Panes.setShown(button, isAvailable);
                        if (!isAvailable && button.isSelected()) {
                            toggleGroup.selectToggle(firstDiagramButton);
                        }
                    });
        }
    }

    private ToggleButton addDiagram(Diagram diagram) {
        var button = new ToggleButton(diagram.name);
        button.setId("show-" + diagram.name.toLowerCase(Locale.ROOT).replace(' ', '-'));
        button.getStyleClass().addAll(Styles.FLAT, "heading", "diagram-choice");
        button.setMinWidth(USE_PREF_SIZE);
        button.setToggleGroup(toggleGroup);
        button.setOnAction(_ -> {
            hasUserChosen = true;
            toggleGroup.selectToggle(button);
        });
        var diagramNode = diagram.nodeFactory.apply(button.selectedProperty());
        button.selectedProperty().subscribe(isSelected -> Panes.setShown(diagramNode, isSelected));
        diagramStack.getChildren().add(diagramNode);
        getChildren().add(button);
        return button;
    }

    /// Shows the diagram at a position, unless the user has chosen one.
    public void suggest(int position) {
        if (!hasUserChosen) {
            toggleGroup.selectToggle(toggleGroup.getToggles().get(position));
        }
    }

    public void showLastDiagram() {
        toggleGroup.selectToggle(toggleGroup.getToggles().getLast());
    }

    public void showFirstDiagram() {
        toggleGroup.selectToggle(firstDiagramButton);
    }

    /// True while the first diagram is shown.
    public ObservableValue<Boolean> isFirstDiagramShown() {
        return firstDiagramButton.selectedProperty();
    }

    /// Returns the node that contains the selected diagram.
    public Node diagramStack() {
        return diagramStack;
    }
}
