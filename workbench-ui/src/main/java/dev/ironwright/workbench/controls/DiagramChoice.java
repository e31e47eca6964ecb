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
public final class DiagramChoice extends HBox {

    private final StackPane diagrams = new StackPane();
    private final ToggleGroup group = new ToggleGroup();
    private final ToggleButton first;

    /// A selectable diagram.
    ///
    /// @param available whether the diagram is available
    /// @param factory creates the diagram's node, given its observable visibility
    public record Diagram(
            String name,
            ObservableValue<Boolean> available,
            Function<ObservableValue<Boolean>, Node> factory) {

        /// Creates a diagram that is always available.
        public Diagram(String name, Function<ObservableValue<Boolean>, Node> factory) {
            this(name, new SimpleBooleanProperty(true), factory);
        }
    }

    /// @param initialDiagram the diagram that is shown at first
    public DiagramChoice(String name, Node initialDiagram, List<Diagram> otherDiagrams) {
        setAlignment(Pos.CENTER_LEFT);
        diagrams.setMinSize(0, 0);
        VBox.setVgrow(diagrams, Priority.ALWAYS);
        first = add(new Diagram(name, _ -> initialDiagram));
        group.selectToggle(first);
        for (var other : otherDiagrams) {
            var button = add(other);
            other.available()
                    .subscribe(available -> {
                        Panes.show(button, available);
                        if (!available && button.isSelected()) {
                            group.selectToggle(first);
                        }
                    });
        }
    }

    private ToggleButton add(Diagram diagram) {
        var button = new ToggleButton(diagram.name);
        button.setId("show-" + diagram.name.toLowerCase(Locale.ROOT).replace(' ', '-'));
        button.getStyleClass().addAll(Styles.FLAT, "heading", "diagram-choice");
        button.setMinWidth(USE_PREF_SIZE);
        button.setToggleGroup(group);
        button.setOnAction(_ -> group.selectToggle(button));
        var node = diagram.factory.apply(button.selectedProperty());
        button.selectedProperty().subscribe(selected -> Panes.show(node, selected));
        diagrams.getChildren().add(node);
        getChildren().add(button);
        return button;
    }

    /// True while the first diagram is shown.
    public ObservableValue<Boolean> isFirst() {
        return first.selectedProperty();
    }

    /// Returns the node that contains the selected diagram.
    public Node diagrams() {
        return diagrams;
    }
}
