package dev.ironwright.workbench.source;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.SymbolInfo;
import dev.ironwright.workbench.code.JavaCodeEditor;
import dev.ironwright.workbench.code.MovedLines;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.platform.Shortcut;

import javafx.animation.PauseTransition;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.kordamp.ikonli.feather.Feather;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The model editor, with compiler diagnostics and the description of the open variant.
public final class SourceView extends VBox {

    /// The pause in typing after which the text is compiled.
    private static final Duration ERROR_CHECK_DELAY = Duration.millis(600);

    private final SourceViewModel viewModel;
    private final Consumer<String> showNotice;
    private final PauseTransition errorCheckTimer = new PauseTransition(ERROR_CHECK_DELAY);
    private List<List<Command>> contextCommands = List.of();
    private final Supplier<ContextMenu> lazyContextMenu =
            Suppliers.memoize(this::createContextMenu);
    private final Map<OpenFile, FileEditor> editorsByFile = new HashMap<>();
    private Optional<OpenFile> displayedFile = Optional.empty();
    private final Supplier<FindBar> lazyFindBar =
            Suppliers.memoize(() -> insertAboveEditor(new FindBar(this::currentEditor)));
    private final EditorActions actions;
    private final JumpHistory jumpHistory = new JumpHistory();
    private final BooleanBinding isEditable;
    private final CompletionPopup completionPopup = new CompletionPopup();
    private final DocumentationPopup documentationPopup = new DocumentationPopup();
    private final Label variantDescriptionLabel = new Label();
    private final StackPane editorPane = new StackPane();
    private final StackPane bodyPane = new StackPane();

    /// @param onSaveCopy saves a copy of the model and opens it
    /// @param onSaveEditorVersion saves the shown text elsewhere, because another program has
    ///     changed the file
    /// @param showNotice explains why a command had no effect
    public SourceView(
            SourceViewModel viewModel,
            Runnable onSaveCopy,
            Runnable onSaveEditorVersion,
            Consumer<String> showNotice) {
        this.showNotice = showNotice;
        this.viewModel = viewModel;
        actions =
                new EditorActions(
                        viewModel,
                        this::currentFileEditor,
                        Suppliers.memoize(this::createPromptBar),
                        showNotice);
        isEditable =
                viewModel
                        .saveLocationProperty()
                        .isNotEqualTo(Optional.empty())
                        .and(viewModel.displayedFileProperty().isNotEqualTo(Optional.empty()))
                        .and(viewModel.openingProperty().not());
        getStyleClass().add("source");
        variantDescriptionLabel.setWrapText(true);
        variantDescriptionLabel.setMaxWidth(Double.MAX_VALUE);
        variantDescriptionLabel.setMinHeight(USE_PREF_SIZE);
        variantDescriptionLabel.getStyleClass().add("story");
        var problemsView = new ProblemsView(viewModel, this::jumpTo, actions::quickFix);
        checkEditsWhileTyping();
        Panes.addWhenShown(
                bodyPane, editorPane, documentationPopup, completionPopup, createPlaceholder());
        VBox.setVgrow(bodyPane, Priority.ALWAYS);
        viewModel
                .openFilesProperty()
                .subscribe(openFiles -> editorsByFile.keySet().retainAll(openFiles));
        viewModel.displayedFileProperty().subscribe(this::showFile);
        viewModel.modelNameOrPathProperty().subscribe(_ -> jumpHistory.clear());
        viewModel.compilationStateProperty().subscribe(_ -> showVariant());
        viewModel.diagnosticsProperty().subscribe(_ -> editorsByFile.forEach(this::markProblems));
        Panes.addWhenShown(
                this,
                new EditorHeader(
                        viewModel, onSaveCopy, actions::promptForNewFile, this::focusEditor),
                new EditConflictView(viewModel, onSaveEditorVersion),
                variantDescriptionLabel,
                bodyPane,
                problemsView);
    }

    /// Compiles the text after each pause in typing, but not while the user chooses a completion.
    private void checkEditsWhileTyping() {
        errorCheckTimer.setOnFinished(_ -> {
            if (completionPopup.isVisible()) {
                errorCheckTimer.playFromStart();
            } else if (getScene() != null && getScene().getWindow() != null) {
                viewModel.checkEdits();
            }
        });
        // Edits made during a compilation would otherwise keep that compilation's diagnostics.
        viewModel
                .compilationStateProperty()
                .subscribe(() -> {
                    if (viewModel.hasUnsavedChangesProperty().get()) {
                        errorCheckTimer.playFromStart();
                    }
                });
        bodyPane.heightProperty()
                .subscribe((oldHeight, newHeight) -> {
                    if (newHeight.doubleValue() < oldHeight.doubleValue()) {
                        keepCaretVisible();
                    }
                });
    }

    /// Scrolls the editor if the problems pane has taken the space of the line being edited.
    private void keepCaretVisible() {
        displayedFile
                .map(editorsByFile::get)
                .map(editor -> editor.view().codeArea())
                .filter(Node::isFocused)
                .ifPresent(editor ->
                        Panes.runAfterLayout(
                                this,
                                () -> {
                                    editor.requestFollowCaret();
                                    completionPopup.moveToCaret();
                                }));
    }

    /// Sets the sections of the editor's context menu. Call this before a file is opened.
    public void setContextCommands(List<List<Command>> sections) {
        contextCommands = List.copyOf(sections);
    }

    private ContextMenu createContextMenu() {
        var menu = new ContextMenu();
        menu.setId("editor-menu");
        for (var section : contextCommands) {
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            section.forEach(command -> menu.getItems().add(command.createMenuItem()));
        }
        return menu;
    }

    public JumpHistory jumpHistory() {
        return jumpHistory;
    }

    public EditorActions actions() {
        return actions;
    }

    /// Gives the keyboard focus to the displayed file, if there is one.
    public void focusEditor() {
        displayedFile.ifPresent(_ -> currentEditor().codeArea().requestFocus());
    }

    /// Moves the caret to a line of an earlier version of a file, wherever edits have moved it.
    public void jumpToMovedLine(OpenFile file, SourceFile earlierVersion, int earlierLine) {
        var lines = file.textProperty().get().lines().toList();
        int line = new MovedLines(earlierVersion.lines(), lines).newLineOf(earlierLine);
        var lineText = lines.isEmpty() ? "" : lines.get(line - 1);
        viewModel.showFile(file.name());
        currentEditor().jumpTo(line, lineText.length() - lineText.stripLeading().length() + 1);
    }

    /// Inserts a bar directly above the editor, and returns the bar.
    private <T extends Node> T insertAboveEditor(T bar) {
        getChildren().add(getChildren().indexOf(bodyPane), bar);
        return bar;
    }

    /// Opens the find bar.
    public void openFindBar() {
        if (displayedFile.isPresent()) {
            lazyFindBar.get().open(false);
        }
    }

    /// Opens the find bar, with a replacement field if the model is editable.
    public void openReplaceBar() {
        if (displayedFile.isPresent()) {
            lazyFindBar.get().open(viewModel.saveLocationProperty().get().isPresent());
        }
    }

    /// Shows a file and moves the caret to this location, or reports that the file is not open.
    public void jumpTo(String file, int line, int column) {
        if (viewModel.findOpenFile(file).isEmpty()) {
            showNotice.accept(SourceDiagnostic.fileName(file) + " is not open in the editor.");
            return;
        }
        viewModel.showFile(file);
        currentEditor().jumpTo(new JavaCodeEditor.Location(line, column));
    }

    /// Returns an action that restores the caret, even if edits have moved its line.
    private Runnable returnToCaret() {
        var file = displayedFile.orElseThrow();
        var codeArea = currentEditor().codeArea();
        var earlierLines = codeArea.getText().lines().toList();
        int line = codeArea.getCurrentParagraph() + 1;
        int column = codeArea.getCaretColumn() + 1;
        return () -> {
            var lines = file.textProperty().get().lines().toList();
            viewModel.showFile(file.name());
            if (displayedFile.filter(it -> it.name().equals(file.name())).isPresent()) {
                currentEditor().jumpTo(new MovedLines(earlierLines, lines).newLineOf(line), column);
            }
        };
    }

    private void showDefinition(SymbolInfo.NamePosition position) {
        jumpHistory.add(returnToCaret());
        viewModel.showFile(position.file().name());
        currentEditor().jumpToOffset(position.offset());
    }

    private PromptBar createPromptBar() {
        var bar = insertAboveEditor(new PromptBar(this::focusEditor));
        viewModel.displayedFileProperty().subscribe(_ -> bar.close());
        return bar;
    }

    private PlaceholderPane createPlaceholder() {
        var pane =
                new PlaceholderPane(
                        Feather.FILE_TEXT,
                        "No model is open",
                        "Select a protocol in the library, create one with "
                                + Shortcut.NEW_PROTOCOL.text()
                                + ", or open a .java file with "
                                + Shortcut.OPEN_FILE.text()
                                + ". Then press F5 to check it.");
        viewModel.displayedFileProperty().subscribe(file -> Panes.setShown(pane, file.isEmpty()));
        return pane;
    }

    private void showFile(Optional<OpenFile> file) {
        boolean hadFocus = editorPane.isFocusWithin();
        displayedFile = file;
        Panes.setShown(editorPane, file.isPresent());
        editorPane.getChildren().setAll(file.map(_ -> currentEditor()).stream().toList());
        if (hadFocus) {
            focusEditor();
        }
        showVariant();
    }

    private JavaCodeEditor currentEditor() {
        return displayedFile.isPresent() ? currentFileEditor().view() : new JavaCodeEditor();
    }

    private FileEditor currentFileEditor() {
        return editorsByFile.computeIfAbsent(displayedFile.orElseThrow(), this::createEditor);
    }

    private FileEditor createEditor(OpenFile file) {
        var view = new JavaCodeEditor();
        var codeArea = view.codeArea();
        view.loadText(file.textProperty().get());
        codeArea.editableProperty().bind(isEditable);
        codeArea.textProperty().subscribe(file.textProperty()::set);
        file.textProperty().subscribe(view::replaceText);
        file.textProperty().subscribe((_, _) -> errorCheckTimer.playFromStart());
        view.setContextMenu(lazyContextMenu);
        view.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        var assistance = viewModel.codeAssistance();
        var editor =
                new FileEditor(
                        file,
                        view,
                        new CodeCompletion(file, codeArea, completionPopup, assistance),
                        new SymbolLookup(
                                file,
                                codeArea,
                                documentationPopup,
                                assistance,
                                this::showDefinition));
        markProblems(file, editor);
        return editor;
    }

    /// True if the files can be saved, and no other model is about to replace them.
    public BooleanBinding isEditable() {
        return isEditable;
    }

    /// Handles the shortcuts that the editor may consume before the menu sees them.
    private void onKeyPressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER && event.isAltDown() && isEditable.get()) {
            actions.quickFix();
            event.consume();
        } else if (event.getCode() == KeyCode.SPACE
                && event.isControlDown()
                && !event.isAltDown()) {
            actions.complete();
            event.consume();
        }
    }

    private void showVariant() {
        if (displayedFile.isEmpty()) {
            Panes.setShown(variantDescriptionLabel, false);
            return;
        }
        var variant = viewModel.variant();
        Panes.setShown(variantDescriptionLabel, variant.isPresent());
        // Join the description's lines, so that it wraps to the pane's width.
        variant.ifPresent(currentVariant ->
                variantDescriptionLabel.setText(
                        currentVariant.story().strip().replaceAll("(?<!\n)\n(?!\n)", " ")));
        var changedRanges =
                displayedFile
                        .flatMap(file ->
                                variant.map(currentVariant ->
                                        ChangedLines.locate(
                                                currentVariant, file.textProperty().get())))
                        .orElse(List.of());
        currentEditor()
                .markLines(
                        changedRanges.stream()
                                .map(range ->
                                        new JavaCodeEditor.LineRange(
                                                range.firstLine(),
                                                range.lastLine(),
                                                "changed-line"))
                                .toList());
        changedRanges.stream()
                .findFirst()
                .ifPresent(range ->
                        currentEditor()
                                .revealLines(Math.max(1, range.firstLine() - 6), range.lastLine()));
    }

    private void markProblems(OpenFile file, FileEditor editor) {
        var stylesByLocation = new LinkedHashMap<JavaCodeEditor.Location, String>();
        viewModel.diagnosticsProperty().get().stream()
                .filter(problem -> problem.line() > 0)
                .filter(problem ->
                        viewModel.findOpenFile(problem.filePath()).equals(Optional.of(file)))
                .forEach(problem ->
                        stylesByLocation.putIfAbsent(
                                new JavaCodeEditor.Location(problem.line(), problem.column()),
                                styleClassFor(problem)));
        editor.view().markLocations(stylesByLocation);
    }

    private static String styleClassFor(SourceDiagnostic problem) {
        return switch (problem.severity()) {
            case ERROR -> "code-error";
            case WARNING -> "code-warning";
        };
    }
}
