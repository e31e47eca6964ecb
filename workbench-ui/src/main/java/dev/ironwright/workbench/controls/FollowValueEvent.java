package dev.ironwright.workbench.controls;

import dev.ironwright.reports.flow.ValueLocation;

import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;

import java.util.List;

/// A request to show the step and the statement that wrote a value of the trace.
@SuppressWarnings("serial") // Events are never serialized.
public final class FollowValueEvent extends Event {

    public static final EventType<FollowValueEvent> TYPE = new EventType<>("FOLLOW_VALUE");

    private final List<ValueLocation> origins;
    private final Point2D screenPosition;

    /// @param origins the values from which the clicked one was copied or computed
    /// @param screenPosition where to offer a choice among them
    public FollowValueEvent(List<ValueLocation> origins, Point2D screenPosition) {
        super(TYPE);
        this.origins = origins;
        this.screenPosition = screenPosition;
    }

    /// Makes a click on a node follow a value. A drag still selects text.
    public static void fireOnClick(Node node, ValueLocation value) {
        node.getStyleClass().add("value-link");
        node.setOnMouseClicked(event -> {
            if (event.isStillSincePress() && event.getButton() == MouseButton.PRIMARY) {
                event.consume();
                node.fireEvent(new FollowValueEvent(List.of(value), Point2D.ZERO));
            }
        });
    }

    public List<ValueLocation> origins() {
        return origins;
    }

    public Point2D screenPosition() {
        return screenPosition;
    }
}
