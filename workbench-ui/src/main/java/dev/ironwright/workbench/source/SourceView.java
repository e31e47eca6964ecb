package dev.ironwright.workbench.source;

import com.google.common.base.Suppliers;

import dev.ironwright.workbench.code.CodeBox;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The model editor, with compiler diagnostics and the description of the open variant.
public final class SourceView extends VBox {

    private final SourceViewModel model;
    private final Map<OpenFile, CodeBox> boxes = new HashMap<>();
    private Optional<OpenFile> displayedFile = Optional.empty();
    private final Supplier<FindBar> find =
            Suppliers.memoize(() -> insertAboveEditor(new FindBar(this::currentEditor)));
    private final Supplier<RenameBar> rename;
    private final CompletionList completions;
    private final Label variantDescription = new Label();
    private final StackPane editor = new StackPane();
    private final StackPane body = new StackPane();

    /// @param saveCopy saves a copy of the model and opens it
    /// @param saveEditorVersion saves the shown text elsewhere, because another program has changed the file
    public SourceView(SourceViewModel model, Runnable saveCopy, Runnable saveEditorVersion) {
        this.model = model;
        rename = Suppliers.memoize(() -> insertAboveEditor(new RenameBar(model)));
        completions = new CompletionList(model);
        getStyleClass().add("source");
        variantDescription.setWrapText(true);
        variantDescription.setMaxWidth(Double.MAX_VALUE);
        variantDescription.setMinHeight(USE_PREF_SIZE);
        variantDescription.getStyleClass().add("story");
        var problems = new ProblemsView(model, this::jump);
        Panes.addWhenShown(body, editor, completions, placeholder());
        VBox.setVgrow(body, Priority.ALWAYS);
        model.filesProperty().subscribe(openFiles -> boxes.keySet().retainAll(openFiles));
        model.fileProperty().subscribe(this::show);
        model.stateProperty().subscribe(_ -> showVariant());
        model.saveLocationProperty()
                .subscribe(location ->
                        boxes.values().forEach(it -> it.area().setEditable(location.isPresent())));
        model.problemsProperty().subscribe(_ -> boxes.forEach(this::markProblems));
        Panes.addWhenShown(
                this,
                new SourceHead(model, saveCopy),
                new EditConflictView(model, saveEditorVersion),
                variantDescription,
                body,
                problems);
    }

    /// Inserts a bar directly above the editor, and returns the bar.
    private <T extends Node> T insertAboveEditor(T bar) {
        getChildren().add(getChildren().indexOf(body), bar);
        return bar;
    }

    /// Opens the find bar.
    public void find() {
        if (displayedFile.isPresent()) {
            find.get().open(false);
        }
    }

    /// Opens the find bar, with a replacement field if the model is editable.
    public void replace() {
        if (displayedFile.isPresent()) {
            find.get().open(model.saveLocationProperty().get().isPresent());
        }
    }

    /// Prompts for a new name for the symbol at the caret.
    public void rename() {
        if (model.saveLocationProperty().get().isPresent()) {
            displayedFile.ifPresent(file -> rename.get().open(currentEditor().area(), file));
        }
    }

    /// Shows a file, and moves the caret to this location.
    public void jump(String file, int line, int column) {
        model.show(file);
        currentEditor().jump(new CodeBox.Location(line, column));
    }

    private EmptyPane placeholder() {
        var pane =
                new EmptyPane(
                        Feather.FILE_TEXT,
                        "No model is open",
                        "Select a protocol in the library, create one with Ctrl+N, or"
                                + " open a .java file with Ctrl+O. Then press F5 to check it.");
        model.fileProperty().subscribe(file -> Panes.show(pane, file.isEmpty()));
        return pane;
    }

    private void show(Optional<OpenFile> file) {
        displayedFile = file;
        Panes.show(editor, file.isPresent());
        editor.getChildren().setAll(file.map(_ -> currentEditor()).stream().toList());
        showVariant();
    }

    /// Returns the editor of the displayed file. Each file has its own caret and undo history.
    private CodeBox currentEditor() {
        return displayedFile
                .map(file -> boxes.computeIfAbsent(file, this::createEditor))
                .orElseGet(CodeBox::new);
    }

    private CodeBox createEditor(OpenFile file) {
        var box = new CodeBox();
        box.show(file.textProperty().get());
        box.area().setEditable(model.saveLocationProperty().get().isPresent());
        box.area().textProperty().subscribe(file.textProperty()::set);
        file.textProperty().subscribe(box::replaceText);
        completions.attachTo(box.area(), file);
        markProblems(file, box);
        return box;
    }

    private void showVariant() {
        if (displayedFile.isEmpty()) {
            Panes.show(variantDescription, false);
            return;
        }
        var variant = model.variant();
        Panes.show(variantDescription, variant.isPresent());
        // Join the description's lines, so that it wraps to the pane's width.
        variant.ifPresent(current ->
                variantDescription.setText(
                        current.story().strip().replaceAll("(?<!\n)\n(?!\n)", " ")));
        var blocks =
                displayedFile
                        .flatMap(file ->
                                variant.map(current ->
                                        ChangedLines.of(current, file.textProperty().get())))
                        .orElse(List.of());
        currentEditor()
                .markLines(
                        blocks.stream()
                                .map(b -> new CodeBox.Lines(b.first(), b.last(), "changed-line"))
                                .toList());
        blocks.stream()
                .findFirst()
                .ifPresent(b -> currentEditor().reveal(Math.max(1, b.first() - 6), b.last()));
    }

    private void markProblems(OpenFile file, CodeBox box) {
        var marks = new LinkedHashMap<CodeBox.Location, String>();
        model.problemsProperty().get().stream()
                .filter(problem -> problem.line() > 0)
                .filter(problem -> isInFile(problem, file))
                .forEach(problem ->
                        marks.putIfAbsent(
                                new CodeBox.Location(problem.line(), problem.column()),
                                style(problem)));
        box.markLocations(marks);
    }

    private static boolean isInFile(Problem problem, OpenFile file) {
        return problem.file().equals(file.name()) || problem.file().equals(file.shortName());
    }

    private static String style(Problem problem) {
        return switch (problem.severity()) {
            case ERROR -> "code-error";
            case WARNING -> "code-warning";
        };
    }
}
