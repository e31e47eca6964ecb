package dev.ironwright.workbench.source;

import com.google.common.base.Suppliers;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.workbench.code.JavaCodeEditor;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;

import javafx.animation.PauseTransition;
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

import java.util.Comparator;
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
    private final Map<OpenFile, JavaCodeEditor> editorsByFile = new HashMap<>();
    private Optional<OpenFile> displayedFile = Optional.empty();
    private final Supplier<FindBar> lazyFindBar =
            Suppliers.memoize(() -> insertAboveEditor(new FindBar(this::currentEditor)));
    private final Supplier<RenameBar> lazyRenameBar;
    private final CompletionPopup completionPopup;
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
        lazyRenameBar = Suppliers.memoize(() -> insertAboveEditor(new RenameBar(viewModel)));
        completionPopup = new CompletionPopup(viewModel);
        getStyleClass().add("source");
        variantDescriptionLabel.setWrapText(true);
        variantDescriptionLabel.setMaxWidth(Double.MAX_VALUE);
        variantDescriptionLabel.setMinHeight(USE_PREF_SIZE);
        variantDescriptionLabel.getStyleClass().add("story");
        var problemsView = new ProblemsView(viewModel, this::jumpTo, this::importMissingClass);
        checkEditsWhileTyping();
        Panes.addWhenShown(bodyPane, editorPane, completionPopup, createPlaceholder());
        VBox.setVgrow(bodyPane, Priority.ALWAYS);
        viewModel
                .openFilesProperty()
                .subscribe(openFiles -> editorsByFile.keySet().retainAll(openFiles));
        viewModel.displayedFileProperty().subscribe(this::showFile);
        viewModel.compilationStateProperty().subscribe(_ -> showVariant());
        viewModel
                .saveLocationProperty()
                .subscribe(saveLocation ->
                        editorsByFile
                                .values()
                                .forEach(
                                        it -> it.codeArea().setEditable(saveLocation.isPresent())));
        viewModel.diagnosticsProperty().subscribe(_ -> editorsByFile.forEach(this::markProblems));
        Panes.addWhenShown(
                this,
                new EditorHeader(viewModel, onSaveCopy),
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
                .map(JavaCodeEditor::codeArea)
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

    /// Imports the unknown class that is nearest to the caret in its line, or else the class
    /// that is named at the caret.
    public void importMissingClass() {
        if (displayedFile.isEmpty() || viewModel.saveLocationProperty().get().isEmpty()) {
            return;
        }
        var file = displayedFile.get();
        var codeEditor = currentEditor();
        var editor = codeEditor.codeArea();
        int caretOffset = editor.getCaretPosition();
        int lineStart = caretOffset - editor.getCaretColumn();
        int lineEnd = lineStart + editor.getParagraphLength(editor.getCurrentParagraph());
        int nameOffset =
                viewModel.diagnosticsProperty().get().stream()
                        .filter(problem -> problem.isMissingClass() && isInFile(problem, file))
                        .flatMap(problem ->
                                codeEditor
                                        .offsetOfMark(
                                                new JavaCodeEditor.Location(
                                                        problem.line(), problem.column()))
                                        .stream())
                        .filter(offset -> offset >= lineStart && offset <= lineEnd)
                        .min(Comparator.comparingInt(offset -> Math.abs(offset - caretOffset)))
                        .orElse(caretOffset);
        editor.requestFocus();
        completionPopup.importClassAt(editor, file, nameOffset, showNotice);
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

    /// Prompts for a new name for the symbol at the caret.
    public void openRenameBar() {
        if (viewModel.saveLocationProperty().get().isPresent()) {
            displayedFile.ifPresent(
                    file -> lazyRenameBar.get().open(currentEditor().codeArea(), file));
        }
    }

    /// Shows a file, and moves the caret to this location.
    public void jumpTo(String file, int line, int column) {
        viewModel.showFile(file);
        currentEditor().jumpTo(new JavaCodeEditor.Location(line, column));
    }

    private PlaceholderPane createPlaceholder() {
        var pane =
                new PlaceholderPane(
                        Feather.FILE_TEXT,
                        "No model is open",
                        "Select a protocol in the library, create one with Ctrl+N, or"
                                + " open a .java file with Ctrl+O. Then press F5 to check it.");
        viewModel.displayedFileProperty().subscribe(file -> Panes.setShown(pane, file.isEmpty()));
        return pane;
    }

    private void showFile(Optional<OpenFile> file) {
        displayedFile = file;
        Panes.setShown(editorPane, file.isPresent());
        editorPane.getChildren().setAll(file.map(_ -> currentEditor()).stream().toList());
        showVariant();
    }

    /// Returns the editor of the displayed file. Each file has its own caret and undo history.
    private JavaCodeEditor currentEditor() {
        return displayedFile
                .map(file -> editorsByFile.computeIfAbsent(file, this::createEditor))
                .orElseGet(JavaCodeEditor::new);
    }

    private JavaCodeEditor createEditor(OpenFile file) {
        var codeEditor = new JavaCodeEditor();
        codeEditor.loadText(file.textProperty().get());
        codeEditor.codeArea().setEditable(viewModel.saveLocationProperty().get().isPresent());
        codeEditor.codeArea().textProperty().subscribe(file.textProperty()::set);
        file.textProperty().subscribe(codeEditor::replaceText);
        file.textProperty().subscribe((_, _) -> errorCheckTimer.playFromStart());
        codeEditor.setContextMenu(lazyContextMenu);
        codeEditor.addEventFilter(KeyEvent.KEY_PRESSED, this::importOnAltEnter);
        completionPopup.attachTo(codeEditor.codeArea(), file);
        markProblems(file, codeEditor);
        return codeEditor;
    }

    /// Handles the shortcut here, because the editor consumes it before the menu sees it.
    private void importOnAltEnter(KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER && event.isAltDown()) {
            importMissingClass();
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

    private void markProblems(OpenFile file, JavaCodeEditor codeEditor) {
        var stylesByLocation = new LinkedHashMap<JavaCodeEditor.Location, String>();
        viewModel.diagnosticsProperty().get().stream()
                .filter(problem -> problem.line() > 0)
                .filter(problem -> isInFile(problem, file))
                .forEach(problem ->
                        stylesByLocation.putIfAbsent(
                                new JavaCodeEditor.Location(problem.line(), problem.column()),
                                styleClassFor(problem)));
        codeEditor.markLocations(stylesByLocation);
    }

    private static boolean isInFile(SourceDiagnostic problem, OpenFile file) {
        return problem.filePath().equals(file.name())
                || problem.filePath().equals(file.shortName());
    }

    private static String styleClassFor(SourceDiagnostic problem) {
        return switch (problem.severity()) {
            case ERROR -> "code-error";
            case WARNING -> "code-warning";
        };
    }
}
