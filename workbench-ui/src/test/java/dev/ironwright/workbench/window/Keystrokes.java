package dev.ironwright.workbench.window;

import javafx.event.Event;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Sends the events of a US keyboard, including the characters that the headless robot lacks.

final class Keystrokes {

    private static final String SHIFTED = "~!@#$%^&*()_+{}|:\"<>?";
    private static final String UNSHIFTED = "`1234567890-=[]\\;',./";

    private Keystrokes() {}

    static void type(Scene scene, int character) {
        int shiftedIndex = SHIFTED.indexOf(character);
        boolean isShiftDown = shiftedIndex >= 0 || Character.isUpperCase(character);
        var code =
                keyOf(
                        shiftedIndex >= 0
                                ? UNSHIFTED.charAt(shiftedIndex)
                                : Character.toUpperCase(character));
        var text = character == '\n' ? "\r" : Character.toString(character);
        for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_TYPED, KeyEvent.KEY_RELEASED)) {
            Event.fireEvent(
                    Objects.requireNonNullElse(scene.getFocusOwner(), scene.getRoot()),
                    new KeyEvent(type, text, text, code, isShiftDown, false, false, false));
        }
    }

    private static KeyCode keyOf(int character) {
        return switch (character) {
            case '\'' -> KeyCode.QUOTE;
            case '`' -> KeyCode.BACK_QUOTE;
            default ->
                    Arrays.stream(KeyCode.values())
                            .filter(code -> character < 128 && code.getCode() == character)
                            .findFirst()
                            .orElse(KeyCode.UNDEFINED);
        };
    }
}
