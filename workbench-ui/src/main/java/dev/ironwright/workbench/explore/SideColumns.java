package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Panes;

import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.input.MouseEvent;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A centre between two columns that can be folded. A column keeps its share of the width when it
/// is unfolded again or the window is resized, which a plain split pane does not ensure.
final class SideColumns extends SplitPane {

    private final Node centre;
    private final Map<Node, Double> fractions = new HashMap<>();

    SideColumns(Node centre) {
        this.centre = centre;
        getItems().add(centre);
        widthProperty().subscribe((_, _) -> Platform.runLater(this::positionDividers));
        addEventFilter(
                MouseEvent.MOUSE_RELEASED,
                event -> {
                    if (!event.isStillSincePress()) {
                        storeFractions();
                    }
                });
    }

    /// Sets the share of the width that a column has until the user drags its divider.
    void setFraction(Node column, double fraction) {
        fractions.put(column, fraction);
    }

    void show(Optional<Node> left, Optional<Node> right) {
        var columns =
                Stream.of(left, Optional.of(centre), right).flatMap(Optional::stream).toList();
        if (!columns.equals(getItems())) {
            if (getItems().stream().anyMatch(it -> it.isFocusWithin() && !columns.contains(it))) {
                centre.requestFocus();
            }
            Panes.replaceItems(getItems(), columns);
            positionDividers();
            // A split pane sets its own positions in the first layout of a new item.
            Panes.runAfterLayout(this, this::positionDividers);
        }
    }

    void positionDividers() {
        int centreIndex = getItems().indexOf(centre);
        if (centreIndex > 0) {
            setDividerPosition(0, fractionOf(getItems().getFirst()));
        }
        if (centreIndex < getItems().size() - 1) {
            setDividerPosition(centreIndex, 1 - fractionOf(getItems().getLast()));
        }
    }

    private double fractionOf(Node column) {
        return Objects.requireNonNull(fractions.get(column));
    }

    private void storeFractions() {
        int centreIndex = getItems().indexOf(centre);
        if (centreIndex > 0) {
            fractions.put(getItems().getFirst(), getDividerPositions()[0]);
        }
        if (centreIndex < getItems().size() - 1) {
            fractions.put(getItems().getLast(), 1 - getDividerPositions()[centreIndex]);
        }
    }
}
