package dev.ironwright.workbench.source;

import javafx.geometry.Bounds;
import javafx.scene.layout.StackPane;

/// Shows documentation next to a name in the editor, without taking the focus or any click.

final class DocumentationPopup extends StackPane {

    private static final double MAX_WIDTH = 560;

    private final DocumentationPane documentation = new DocumentationPane();

    DocumentationPopup() {
        setId("documentation");
        getStyleClass().add("completions");
        setManaged(false);
        setVisible(false);
        setMouseTransparent(true);
        getChildren().add(documentation);
    }

    /// Shows the popup below a name, or above it if it does not fit there.
    void show(String signature, String doc, Bounds nameOnScreen) {
        documentation.show(signature, doc);
        setVisible(true);
        applyCss();
        var name = getParent().screenToLocal(nameOnScreen);
        var available = getParent().getLayoutBounds();
        double width =
                Math.min(Math.ceil(prefWidth(-1)), Math.min(MAX_WIDTH, available.getWidth()));
        double height = prefHeight(width);
        boolean fitsBelow = name.getMaxY() + height <= available.getHeight();
        resizeRelocate(
                Math.clamp(name.getMinX(), 0, available.getWidth() - width),
                fitsBelow ? name.getMaxY() : Math.max(0, name.getMinY() - height),
                width,
                height);
    }
}
