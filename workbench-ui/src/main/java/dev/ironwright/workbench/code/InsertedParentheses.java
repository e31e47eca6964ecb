package dev.ironwright.workbench.code;

import com.google.common.base.CharMatcher;

import javafx.scene.input.KeyEvent;

import org.fxmisc.richtext.CodeArea;

import java.util.ArrayDeque;
import java.util.Deque;

/// Lets the user type over the closing parentheses that completion has inserted.
public final class InsertedParentheses {
    private final CodeArea editor;
    private final Deque<Arguments> openCalls = new ArrayDeque<>();

    /// The text between a call's parentheses. Typing there changes neither component.
    private record Arguments(int start, int distanceToEnd) {}

    public InsertedParentheses(CodeArea editor) {
        this.editor = editor;
        editor.addEventFilter(KeyEvent.KEY_TYPED, this::onKeyTyped);
    }

    /// Records the empty parentheses around the caret.
    public void addAtCaret() {
        int caret = editor.getCaretPosition();
        assert editor.getText().startsWith("()", caret - 1);
        openCalls.push(new Arguments(caret, editor.getLength() - caret));
    }

    private void onKeyTyped(KeyEvent event) {
        int caret = editor.getCaretPosition();
        int distance = editor.getLength() - caret;
        openCalls.removeIf(call -> caret < call.start || distance < call.distanceToEnd);
        var call = openCalls.peek();
        if (call != null
                && distance == call.distanceToEnd
                && event.getCharacter().equals(")")
                && editor.getSelection().getLength() == 0
                && editor.getText().startsWith(")", caret)
                && isComplete(editor.getText(call.start, caret))) {
            openCalls.pop();
            editor.moveTo(caret + 1);
            event.consume();
        }
    }

    private static boolean isComplete(String arguments) {
        return CharMatcher.is('(').countIn(arguments) <= CharMatcher.is(')').countIn(arguments)
                && !JavaTokens.endsInCommentOrString(arguments);
    }
}
