package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.SymbolInfo;
import dev.ironwright.workbench.code.Word;

import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

import org.fxmisc.richtext.CodeArea;
import org.fxmisc.richtext.event.MouseOverTextEvent;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Shows the documentation of the names in one file's editor, and finds their definitions.
final class SymbolLookup {

    private static final Duration HOVER_DELAY = Duration.ofMillis(150);

    private final OpenFile file;
    private final CodeArea editor;
    private final DocumentationPopup popup;
    private final Consumer<SymbolInfo.NamePosition> showDefinition;
    private final CodeAssistance.QueryRunner hoverQueries;
    private final CodeAssistance.QueryRunner commandQueries;

    SymbolLookup(
            OpenFile file,
            CodeArea editor,
            DocumentationPopup popup,
            CodeAssistance assistance,
            Consumer<SymbolInfo.NamePosition> showDefinition) {
        this.file = file;
        this.editor = editor;
        this.popup = popup;
        this.showDefinition = showDefinition;
        hoverQueries = assistance.newQueryRunner();
        commandQueries = assistance.newQueryRunner();
        editor.setMouseOverTextDelay(HOVER_DELAY);
        editor.addEventHandler(
                MouseOverTextEvent.MOUSE_OVER_TEXT_BEGIN,
                event -> onHover(event.getCharacterIndex()));
        editor.addEventHandler(MouseOverTextEvent.MOUSE_OVER_TEXT_END, _ -> hide());
        editor.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> hide());
        editor.addEventFilter(ScrollEvent.SCROLL, _ -> hide());
        editor.focusedProperty().subscribe(_ -> hide());
        editor.textProperty().subscribe(_ -> hide());
        editor.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ESCAPE && popup.isVisible()) {
                        event.consume();
                    }
                    hide();
                });
        editor.addEventFilter(
                MouseEvent.MOUSE_CLICKED,
                event -> {
                    if (event.getButton() == MouseButton.PRIMARY
                            && event.isShortcutDown()
                            && event.isStillSincePress()) {
                        editor.moveTo(editor.hit(event.getX(), event.getY()).getInsertionIndex());
                        goToDefinition();
                    }
                });
    }

    private void hide() {
        hoverQueries.cancel();
        popup.setVisible(false);
    }

    private void onHover(int offset) {
        if (Word.at(editor.getText(), offset).end() > offset) {
            lookUp(
                    hoverQueries,
                    offset,
                    symbol -> symbol.ifPresent(it -> showAt(offset, it.signature(), it.doc())));
        }
    }

    void showDocumentation() {
        withSymbolAtCaret(this::showAtCaret);
    }

    /// Jumps to the declaration of the name at the caret, or documents a name from a library.
    void goToDefinition() {
        withSymbolAtCaret(symbol ->
                symbol.declaration().ifPresentOrElse(showDefinition, () -> showAtCaret(symbol)));
    }

    /// Runs the action unless the user has moved on by the time that the symbol is known.
    private void withSymbolAtCaret(Consumer<SymbolInfo> action) {
        int caret = editor.getCaretPosition();
        lookUp(
                commandQueries,
                caret,
                symbol -> {
                    if (editor.isFocused() && caret == editor.getCaretPosition()) {
                        symbol.ifPresentOrElse(
                                action,
                                () -> showAt(caret, "", "There is no known name at the caret."));
                    }
                });
    }

    private void lookUp(
            CodeAssistance.QueryRunner queries,
            int offset,
            Consumer<Optional<SymbolInfo>> onResult) {
        queries.start(
                file,
                editor.getText(),
                (sources, source) -> SymbolInfo.at(sources, source, offset),
                onResult);
    }

    private void showAtCaret(SymbolInfo symbol) {
        showAt(editor.getCaretPosition(), symbol.signature(), symbol.doc());
    }

    private void showAt(int offset, String signature, String doc) {
        var word = Word.at(editor.getText(), offset);
        var bounds =
                word.text().isEmpty()
                        ? editor.getCaretBounds()
                        : editor.getCharacterBoundsOnScreen(word.start(), word.end());
        bounds.ifPresent(nameOnScreen -> popup.show(signature, doc, nameOnScreen));
    }
}
