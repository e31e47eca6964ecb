package dev.ironwright.workbench.explore;

import javafx.event.EventHandler;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Handles the keys that presenters' remote controls send.
record PresentationKeys(PresentationViewModel presentation, Runnable showVariants)
        implements EventHandler<KeyEvent> {
    @Override
    public void handle(KeyEvent event) {
        if (event.isShortcutDown() || isNeededByTarget(event)) {
            return;
        }
        switch (event.getCode()) {
            case PAGE_DOWN -> presentation.turnPage();
            case RIGHT, DOWN, SPACE -> presentation.goForward();
            case LEFT, UP, PAGE_UP -> presentation.goBack();
            case HOME -> presentation.goToStart();
            case W -> showVariants.run();
            // A remote control's "start" button sends F5, which must not start a search.
            case F5 -> {}
            default -> {
                return;
            }
        }
        event.consume();
    }

    /// Returns true if the focused control needs this key, so that it must not act as a
    /// presentation shortcut. Buttons need Space. A text field needs letters. It needs Left,
    /// Right, Home and Space, unless it is empty or all its text is selected. The field for
    /// questions needs Up and Down for its list.
    private static boolean isNeededByTarget(KeyEvent event) {
        return switch (event.getTarget()) {
            case TextInputControl field ->
                    switch (event.getCode()) {
                        case LEFT, RIGHT, HOME, SPACE ->
                                field.getSelection().getLength() < field.getLength();
                        case W -> true;
                        case UP, DOWN -> field.getParent() instanceof QuestionField;
                        default -> false;
                    };
            case ButtonBase _ -> event.getCode() == KeyCode.SPACE;
            case null, default -> false;
        };
    }
}
