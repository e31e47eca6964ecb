package dev.ironwright.workbench.controls;

import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.value.ObservableDoubleValue;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

import java.util.OptionalDouble;
import java.util.function.DoubleConsumer;

/// Scales its content within a fixed area. Ctrl with the mouse wheel changes the scale.
public final class ScaledPane extends Region {

    /// The size that enlarged content is laid out for, before it is scaled to fill the pane.
    private static final double SLIDE_WIDTH = 1100;

    private static final double SLIDE_HEIGHT = 640;

    private final Node content;
    private final ObservableDoubleValue requestedScale;
    private final Scale transform = new Scale();
    private final ReadOnlyDoubleWrapper effectiveScale = new ReadOnlyDoubleWrapper(1);

    /// The requested scale at the time when the content was enlarged.
    private OptionalDouble scaleBeforeEnlarging = OptionalDouble.empty();

    /// @param onZoom receives the scale that the mouse wheel requests
    public ScaledPane(Node content, ObservableDoubleValue requestedScale, DoubleConsumer onZoom) {
        this.content = content;
        this.requestedScale = requestedScale;
        content.getTransforms().add(transform);
        getChildren().add(content);
        requestedScale.subscribe(this::requestLayout);
        setOnScroll(event -> {
            if (event.isShortcutDown() && event.getDeltaY() != 0) {
                onZoom.accept(requestedScale.get() + (event.getDeltaY() > 0 ? 0.1 : -0.1));
                event.consume();
            }
        });
    }

    /// The effective scale, which is less than the requested one if the content would not fit.
    public ReadOnlyDoubleProperty effectiveScaleProperty() {
        return effectiveScale.getReadOnlyProperty();
    }

    /// Sets whether the content grows with the pane, like a slide. Zooming still applies.
    public void setEnlarged(boolean isEnlarged) {
        scaleBeforeEnlarging =
                isEnlarged ? OptionalDouble.of(requestedScale.get()) : OptionalDouble.empty();
        requestLayout();
    }

    /// Limits the scale so that the content's minimum width fits.
    @Override
    protected void layoutChildren() {
        double maxScale = Math.max(1, getWidth() / Math.max(1, content.minWidth(-1)));
        double slideScale = Math.min(getWidth() / SLIDE_WIDTH, getHeight() / SLIDE_HEIGHT);
        double enlargement =
                Math.max(1, slideScale / scaleBeforeEnlarging.orElse(Double.MAX_VALUE));
        double newScale = Math.min(requestedScale.get() * enlargement, maxScale);
        effectiveScale.set(newScale);
        transform.setX(newScale);
        transform.setY(newScale);
        content.resizeRelocate(0, 0, getWidth() / newScale, getHeight() / newScale);
    }
}
