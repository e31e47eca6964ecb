package dev.ironwright.workbench.source;

import dev.ironwright.workbench.code.SelectedLines;
import dev.ironwright.workbench.code.Word;

import java.util.function.Consumer;
import java.util.function.Supplier;

/// The commands that act on the file that the editor shows. They require an open file.
public final class EditorActions {

    private final SourceViewModel viewModel;
    private final Supplier<FileEditor> currentEditor;
    private final Supplier<PromptBar> promptBar;
    private final Consumer<String> showNotice;

    EditorActions(
            SourceViewModel viewModel,
            Supplier<FileEditor> currentEditor,
            Supplier<PromptBar> promptBar,
            Consumer<String> showNotice) {
        this.viewModel = viewModel;
        this.currentEditor = currentEditor;
        this.promptBar = promptBar;
        this.showNotice = showNotice;
    }

    private FileEditor focusedEditor() {
        var editor = currentEditor.get();
        editor.view().codeArea().requestFocus();
        return editor;
    }

    public void complete() {
        focusedEditor().completion().complete();
    }

    /// Adds a missing import, or the missing methods of a class.
    public void quickFix() {
        focusedEditor().completion().quickFix(showNotice);
    }

    public void showDocumentation() {
        focusedEditor().lookup().showDocumentation();
    }

    public void goToDefinition() {
        focusedEditor().lookup().goToDefinition();
    }

    public void toggleComment() {
        SelectedLines.of(focusedEditor().view().codeArea()).toggleComment();
    }

    /// Shows the next file for a distance of 1, and the previous one for -1.
    public void switchFile(int distance) {
        var files = viewModel.openFilesProperty().get();
        int index = Math.floorMod(files.indexOf(focusedEditor().file()) + distance, files.size());
        viewModel.showFile(files.get(index).name());
    }

    /// Prompts for a new name for the symbol at the caret.
    public void promptForRename() {
        var editor = currentEditor.get();
        var word =
                Word.at(
                        editor.view().codeArea().getText(),
                        editor.view().codeArea().getCaretPosition());
        var bar = promptBar.get();
        bar.open(
                "Rename to",
                word.text(),
                name ->
                        viewModel
                                .codeAssistance()
                                .renameSymbol(
                                        editor.file(),
                                        word.start(),
                                        name,
                                        bar::close,
                                        bar::showError));
    }

    public void promptForLine() {
        var bar = promptBar.get();
        int currentLine = currentEditor.get().view().codeArea().getCurrentParagraph() + 1;
        bar.open(
                "Go to line",
                String.valueOf(currentLine),
                line -> {
                    if (line.matches("\\d{1,9}")) {
                        bar.close();
                        currentEditor.get().view().jumpTo(Integer.parseInt(line), 1);
                    } else {
                        bar.showError("Enter a line number.");
                    }
                });
    }

    public void promptForNewFile() {
        var bar = promptBar.get();
        bar.open(
                "New file",
                viewModel.findOpenFile("Claims.java").isPresent() ? "" : "Claims.java",
                name -> {
                    try {
                        viewModel.createFile(name);
                        var codeArea = focusedEditor().view().codeArea();
                        codeArea.moveTo(codeArea.getLength());
                    } catch (IllegalArgumentException e) {
                        bar.showError(String.valueOf(e.getMessage()));
                    }
                });
    }
}
