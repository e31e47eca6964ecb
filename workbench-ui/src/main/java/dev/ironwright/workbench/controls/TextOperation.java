package dev.ironwright.workbench.controls;

import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;

import org.fxmisc.richtext.CodeArea;

import java.util.function.Consumer;

/// The standard editing operations of text fields and code editors.
public enum TextOperation {
    UNDO(TextInputControl::undo, CodeArea::undo),
    REDO(TextInputControl::redo, CodeArea::redo),
    CUT(TextInputControl::cut, CodeArea::cut),
    COPY(TextInputControl::copy, CodeArea::copy),
    PASTE(TextInputControl::paste, CodeArea::paste),
    SELECT_ALL(TextInputControl::selectAll, CodeArea::selectAll);

    @SuppressWarnings("ImmutableEnumChecker") // Method references have no state.
    private final Consumer<TextInputControl> fieldAction;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<CodeArea> editorAction;

    TextOperation(Consumer<TextInputControl> fieldAction, Consumer<CodeArea> editorAction) {
        this.fieldAction = fieldAction;
        this.editorAction = editorAction;
    }

    private record TextState(
            ObservableValue<Boolean> isEditable,
            ObservableValue<Boolean> canUndo,
            ObservableValue<Boolean> canRedo,
            ObservableValue<String> selectedText) {}

    /// Returns whether this operation applies to a node, as its text and selection change.
    public ObservableValue<Boolean> isAvailableIn(Node node) {
        return switch (node) {
            case TextInputControl field ->
                    isAvailableIn(
                            new TextState(
                                    field.editableProperty(),
                                    field.undoableProperty(),
                                    field.redoableProperty(),
                                    field.selectedTextProperty()));
            case CodeArea editor ->
                    isAvailableIn(
                            new TextState(
                                    editor.editableProperty(),
                                    editor.undoAvailableProperty(),
                                    editor.redoAvailableProperty(),
                                    editor.selectedTextProperty()));
            default -> new SimpleBooleanProperty(false);
        };
    }

    private ObservableValue<Boolean> isAvailableIn(TextState state) {
        var hasSelection = state.selectedText().map(text -> !text.isEmpty());
        return switch (this) {
            case UNDO -> both(state.isEditable(), state.canUndo());
            case REDO -> both(state.isEditable(), state.canRedo());
            case CUT -> both(state.isEditable(), hasSelection);
            case COPY -> hasSelection;
            case PASTE -> state.isEditable();
            case SELECT_ALL -> new SimpleBooleanProperty(true);
        };
    }

    private static ObservableValue<Boolean> both(
            ObservableValue<Boolean> firstCondition, ObservableValue<Boolean> secondCondition) {
        return firstCondition.flatMap(isMet -> isMet ? secondCondition : firstCondition);
    }

    /// Applies this operation to a node in which it is available.
    public void applyTo(Node node) {
        if (node instanceof TextInputControl field) {
            fieldAction.accept(field);
        } else {
            editorAction.accept((CodeArea) node);
        }
    }
}
