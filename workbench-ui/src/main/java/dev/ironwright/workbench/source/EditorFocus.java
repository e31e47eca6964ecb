package dev.ironwright.workbench.source;

import javafx.application.Platform;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.stream.Stream;

/// Returns the keyboard focus to the visible editor, so that typed text does not end up on a
/// button: after a model opens, after a click on a button, and when the focused control
/// disappears.
public final class EditorFocus {

    private final Scene scene;
    private final SourceViewModel viewModel;
    private final SourceView sourceView;

    /// True if the last input was a click, and it did not interrupt typing in a text field.
    private boolean returnsAfterAction;

    public EditorFocus(Scene scene, SourceViewModel viewModel, SourceView sourceView) {
        this.scene = scene;
        this.viewModel = viewModel;
        this.sourceView = sourceView;
    }

    /// Starts following the window's input and focus.
    ///
    /// @param library keeps the focus while the user browses its read-only models
    public void install(Node library) {
        scene.addEventFilter(KeyEvent.KEY_PRESSED, _ -> returnsAfterAction = false);
        scene.addEventFilter(
                MouseEvent.MOUSE_PRESSED, _ -> returnsAfterAction = !isTypingInAField());
        // A filter runs before the button's action, which may move the focus elsewhere.
        scene.addEventFilter(
                ActionEvent.ACTION,
                event -> {
                    if (returnsAfterAction
                            && (event.getTarget() instanceof Button
                                    || event.getTarget() instanceof ToggleButton)) {
                        focusEditor();
                    }
                });
        scene.focusOwnerProperty()
                .subscribe((previousOwner, owner) -> {
                    boolean wasChosen = owner instanceof TextInputControl;
                    if (!wasChosen && !isUsable(previousOwner)) {
                        Platform.runLater(() -> {
                            if (Objects.equals(scene.getFocusOwner(), owner)) {
                                focusEditor();
                            }
                        });
                    }
                });
        viewModel
                .openingProperty()
                .subscribe(isOpening -> {
                    boolean keepsFocus =
                            library.isFocusWithin()
                                    ? viewModel.saveLocationProperty().get().isEmpty()
                                    : isTypingInAField();
                    if (!isOpening && !keepsFocus) {
                        focusEditor();
                    }
                });
    }

    private boolean isTypingInAField() {
        return scene.getFocusOwner() instanceof TextInputControl field && isUsable(field);
    }

    private void focusEditor() {
        if (isUsable(sourceView)) {
            sourceView.focusEditor();
        }
    }

    private static boolean isUsable(@Nullable Node node) {
        return node != null
                && node.getScene() != null
                && !node.isDisabled()
                && Stream.iterate(node, Objects::nonNull, Node::getParent)
                        .allMatch(Node::isVisible);
    }
}
