package dev.ironwright.workbench.controls;

import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.value.ObservableDoubleValue;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

import java.util.function.DoubleConsumer;

/// Scales its content within a fixed area. Ctrl with the mouse wheel changes the scale.
public final class ScaledPane extends Region {

    private final Node content;
    private final ObservableDoubleValue scale;
    private final Scale transform = new Scale();
    private final ReadOnlyDoubleWrapper factor = new ReadOnlyDoubleWrapper(1);

    /// @param onZoom receives the scale that the mouse wheel requests
    public ScaledPane(Node content, ObservableDoubleValue scale, DoubleConsumer onZoom) {
        this.content = content;
        this.scale = scale;
        content.getTransforms().add(transform);
        getChildren().add(content);
        scale.subscribe(this::requestLayout);
        setOnScroll(event -> {
            if (event.isShortcutDown() && event.getDeltaY() != 0) {
                onZoom.accept(scale.get() + (event.getDeltaY() > 0 ? 0.1 : -0.1));
                event.consume();
            }
        });
    }

    /// The effective scale, which is less than the requested one if the content would not fit.
    public ReadOnlyDoubleProperty factorProperty() {
        return factor.getReadOnlyProperty();
    }

    /// Limits the scale so that the content's minimum width fits.
    @Override
    protected void layoutChildren() {
        double maxFactor = Math.max(1, getWidth() / Math.max(1, content.minWidth(-1)));
        double newFactor = Math.min(scale.get(), maxFactor);
        factor.set(newFactor);
        transform.setX(newFactor);
        transform.setY(newFactor);
        content.resizeRelocate(0, 0, getWidth() / newFactor, getHeight() / newFactor);
    }
}
