package dev.ironwright.workbench.controls;

import javafx.application.Platform;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/// Draws a ring around the focused control, from the moment that a key moves the focus until the
/// next mouse click. One ring above all panes covers every control, whatever its own style.
public final class FocusRing extends Region {
    private static final double MARGIN = 3;

    private boolean wasLastInputAKey;
    private boolean isNavigatingByKeyboard;

    /// Creates the ring, which must be the last child of the window's root.
    public FocusRing() {
        getStyleClass().add("focus-ring");
        setManaged(false);
        setMouseTransparent(true);
        setVisible(false);
    }

    /// Follows the focus of a window.
    public void install(Scene scene) {
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    wasLastInputAKey = true;
                    setNavigatingByKeyboard(
                            isNavigatingByKeyboard || event.getCode() == KeyCode.TAB);
                });
        scene.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                _ -> {
                    wasLastInputAKey = false;
                    setNavigatingByKeyboard(false);
                });
        scene.focusOwnerProperty().subscribe(_ -> setNavigatingByKeyboard(wasLastInputAKey));
        scene.addPostLayoutPulseListener(() -> surroundFocusOwner(scene));
    }

    private void setNavigatingByKeyboard(boolean isNavigating) {
        isNavigatingByKeyboard = isNavigating;
        Platform.requestNextPulse();
    }

    private void surroundFocusOwner(Scene scene) {
        var focusOwner = scene.getFocusOwner();
        // A pane that holds the focus only to receive a page's keys is not a control.
        if (!isNavigatingByKeyboard
                || focusOwner == null
                || !(focusOwner.isFocusTraversable() || focusOwner instanceof ButtonBase)) {
            setVisible(false);
            return;
        }
        var controlBounds = visibleSceneBounds(focusOwner);
        setVisible(!controlBounds.isEmpty());
        if (isVisible()) {
            var bounds = getParent().sceneToLocal(controlBounds);
            var ringBounds =
                    intersect(
                            new BoundingBox(
                                    bounds.getMinX() - MARGIN,
                                    bounds.getMinY() - MARGIN,
                                    bounds.getWidth() + 2 * MARGIN,
                                    bounds.getHeight() + 2 * MARGIN),
                            getParent().getLayoutBounds());
            resizeRelocate(
                    ringBounds.getMinX(),
                    ringBounds.getMinY(),
                    ringBounds.getWidth(),
                    ringBounds.getHeight());
        }
    }

    /// Returns the part of a node that its ancestors, such as scroll panes, do not clip.
    private static Bounds visibleSceneBounds(Node node) {
        var bounds = node.localToScene(node.getLayoutBounds());
        for (var ancestor = node.getParent(); ancestor != null; ancestor = ancestor.getParent()) {
            var clip = ancestor.getClip();
            if (clip != null) {
                bounds = intersect(bounds, ancestor.localToScene(clip.getBoundsInParent()));
            }
        }
        return bounds;
    }

    private static Bounds intersect(Bounds first, Bounds second) {
        double minX = Math.max(first.getMinX(), second.getMinX());
        double minY = Math.max(first.getMinY(), second.getMinY());
        return new BoundingBox(
                minX,
                minY,
                Math.min(first.getMaxX(), second.getMaxX()) - minX,
                Math.min(first.getMaxY(), second.getMaxY()) - minY);
    }
}
