package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Completion;
import dev.ironwright.protocols.loader.Completion.Call;
import dev.ironwright.protocols.loader.MethodStub;
import dev.ironwright.protocols.loader.MissingImport;
import dev.ironwright.protocols.loader.MissingMessageInterface;
import dev.ironwright.workbench.code.CodeEdit;
import dev.ironwright.workbench.code.ImportInsertion;
import dev.ironwright.workbench.code.InsertedParentheses;
import dev.ironwright.workbench.code.JavaTokens;
import dev.ironwright.workbench.code.StubInsertion;
import dev.ironwright.workbench.code.Word;
import dev.ironwright.workbench.source.CompletionPopup.Proposal;

import javafx.scene.input.KeyEvent;

import org.fxmisc.richtext.CodeArea;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Completes names, imports them and inserts method stubs in the editor of one file.
final class CodeCompletion {

    private final OpenFile file;
    private final CodeArea editor;
    private final CompletionPopup popup;
    private final CodeAssistance.QueryRunner queries;
    private final InsertedParentheses parentheses;

    CodeCompletion(
            OpenFile file, CodeArea editor, CompletionPopup popup, CodeAssistance assistance) {
        this.file = file;
        this.editor = editor;
        this.popup = popup;
        queries = assistance.newQueryRunner();
        parentheses = new InsertedParentheses(editor);
        popup.attachTo(editor, queries::cancel);
        editor.addEventHandler(
                KeyEvent.KEY_TYPED,
                event -> {
                    if (event.getCharacter().equals(".") && canComplete()) {
                        proposeNames(editor.getText(), editor.getCaretPosition(), false);
                    }
                });
    }

    private boolean canComplete() {
        return editor.isEditable()
                && !JavaTokens.endsInCommentOrString(editor.getText(0, editor.getCaretPosition()));
    }

    /// Lists the missing methods where a member may start, and otherwise the names in scope.
    void complete() {
        if (!canComplete()) {
            return;
        }
        var text = editor.getText();
        int caret = editor.getCaretPosition();
        var prefix = Word.at(text, caret);
        findStubs(
                StubInsertion.replacingWordAt(text, caret),
                stubs -> {
                    var proposals =
                            stubs.stream()
                                    .filter(stub ->
                                            stub.description().name().startsWith(prefix.text()))
                                    .map(stub ->
                                            new Proposal(
                                                    stub.description(), () -> insertStub(stub)))
                                    .toList();
                    if (proposals.isEmpty()) {
                        proposeNames(text, caret, true);
                    } else {
                        popup.show(editor, prefix.start(), proposals, true);
                    }
                });
    }

    private void findStubs(Optional<StubInsertion> position, Consumer<List<MethodStub>> onFound) {
        position.ifPresentOrElse(
                it ->
                        queries.start(
                                file,
                                it.textToAnalyze(),
                                (sources, source) ->
                                        MethodStub.missingIn(sources, source, it.braceOffset()),
                                onFound),
                () -> onFound.accept(List.of()));
    }

    private void findNames(String text, int offset, Consumer<List<Completion>> onFound) {
        queries.start(
                file, text, (sources, source) -> Completion.at(sources, source, offset), onFound);
    }

    private void proposeNames(String text, int caret, boolean wasRequested) {
        int prefixStart = Word.at(text, caret).start();
        findNames(
                text,
                caret,
                names -> {
                    if (editor.getText().regionMatches(0, text, 0, prefixStart)) {
                        popup.show(editor, prefixStart, toProposals(names), wasRequested);
                    }
                });
    }

    private List<Proposal> toProposals(List<Completion> names) {
        return names.stream().map(name -> new Proposal(name, () -> insertName(name))).toList();
    }

    private void insertStub(MethodStub stub) {
        StubInsertion.replacingWordAt(editor.getText(), editor.getCaretPosition())
                .ifPresent(position -> position.insert(List.of(stub), editor));
    }

    private void insertName(Completion name) {
        int caret = editor.getCaretPosition();
        boolean addsParentheses =
                name.call() != Call.NONE && !editor.getText().startsWith("(", caret);
        var text = name.name() + (addsParentheses ? "()" : "");
        var imports = Stream.of(name.requiredImport()).filter(it -> !it.isEmpty()).toList();
        int end =
                new CodeEdit(Word.at(editor.getText(), caret).start(), caret, text, imports)
                                .applyTo(editor)
                        + text.length();
        if (addsParentheses && name.call() == Call.WITH_ARGUMENTS) {
            editor.moveTo(end - 1);
            parentheses.addAtCaret();
        } else {
            editor.moveTo(end);
        }
    }

    /// Imports the unknown name that is nearest to the caret in its line. If there is none,
    /// inserts the methods or the `Message` interface that the class at the caret lacks.
    ///
    /// @param onNoFix receives the explanation if none of these applies
    void quickFix(Consumer<String> onNoFix) {
        var text = editor.getText();
        int caret = editor.getCaretPosition();
        queries.start(
                file,
                text,
                (sources, source) -> MissingImport.near(sources, source, caret),
                missingImport -> {
                    if (text.equals(editor.getText())) {
                        missingImport.ifPresentOrElse(
                                this::addImport, () -> insertAllStubs(text, caret, onNoFix));
                    }
                });
    }

    private void addImport(MissingImport missingImport) {
        var candidates = missingImport.candidates();
        if (candidates.size() > 1) {
            editor.moveTo(missingImport.nameEnd());
            popup.show(
                    editor,
                    Word.at(editor.getText(), missingImport.nameEnd()).start(),
                    toProposals(candidates),
                    true);
            return;
        }
        var fix = candidates.getFirst();
        var insertion =
                fix.requiredImport().isEmpty()
                        ? qualifierOf(fix, missingImport.nameEnd())
                        : ImportInsertion.of(editor.getText(), fix.requiredImport());
        int caret = editor.getCaretPosition();
        editor.insertText(insertion.offset(), insertion.text());
        editor.moveTo(caret < insertion.offset() ? caret : caret + insertion.text().length());
    }

    private static ImportInsertion qualifierOf(Completion type, int nameEnd) {
        var qualifier = type.name().substring(0, type.name().lastIndexOf('.') + 1);
        return new ImportInsertion(nameEnd - type.simpleName().length(), qualifier);
    }

    private void addMessageInterface(String text, int caret, Consumer<String> onNoFix) {
        queries.start(
                file,
                text,
                (sources, source) -> MissingMessageInterface.near(sources, source, caret),
                missing -> {
                    if (missing.isEmpty()) {
                        onNoFix.accept(
                                "There is no fix here. Put the caret in a line that needs an"
                                    + " import, or in the body of a class that lacks a method.");
                    } else if (text.equals(editor.getText())) {
                        int offset = missing.get().insertionOffset();
                        new CodeEdit(offset, offset, missing.get().insertion(), List.of())
                                .applyTo(editor);
                    }
                });
    }

    private void insertAllStubs(String text, int caret, Consumer<String> onNoFix) {
        var position = StubInsertion.near(text, caret);
        findStubs(
                position,
                stubs -> {
                    if (stubs.isEmpty()) {
                        addMessageInterface(text, caret, onNoFix);
                    } else if (text.equals(editor.getText())) {
                        position.orElseThrow().insert(stubs, editor);
                    }
                });
    }
}
