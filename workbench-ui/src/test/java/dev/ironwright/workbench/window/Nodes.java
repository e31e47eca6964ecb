package dev.ironwright.workbench.window;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Test utilities for the position, visibility and text of JavaFX nodes.
final class Nodes {

    private Nodes() {}

    static Bounds screenBounds(Node node) {
        return node.localToScreen(node.getLayoutBounds());
    }

    static boolean isShown(Node node) {
        for (var ancestor = node; ancestor != null; ancestor = ancestor.getParent()) {
            if (!ancestor.isVisible()) {
                return false;
            }
        }
        return true;
    }

    /// True when the node or a label in it has this text.
    static boolean containsText(Node node, String text) {
        var ownText = node instanceof Labeled cell && cell.getText() != null ? cell.getText() : "";
        return ownText.contains(text)
                || node.lookupAll(".label").stream()
                        .anyMatch(label -> ((Labeled) label).getText().contains(text));
    }

    static KeyEvent keyTypedEvent(String character) {
        return new KeyEvent(
                KeyEvent.KEY_TYPED, character, "", KeyCode.UNDEFINED, false, false, false, false);
    }
}
