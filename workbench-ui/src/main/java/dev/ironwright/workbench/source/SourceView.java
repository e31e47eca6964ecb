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
    private Optional<OpenFile> shown = Optional.empty();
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
        model.filesProperty().subscribe(open -> boxes.keySet().retainAll(open));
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

    /// A bar that is made when it is first opened.
    private <T extends Node> T insertAboveEditor(T bar) {
        getChildren().add(getChildren().indexOf(body), bar);
        return bar;
    }

    /// Opens the search field over the text.
    public void find() {
        if (shown.isPresent()) {
            find.get().open(false);
        }
    }

    /// Opens the search field with another for what is to stand there instead.
    public void replace() {
        if (shown.isPresent()) {
            find.get().open(model.saveLocationProperty().get().isPresent());
        }
    }

    /// Asks for a new name of what is at the caret.
    public void rename() {
        if (model.saveLocationProperty().get().isPresent()) {
            shown.ifPresent(file -> rename.get().open(currentEditor().area(), file));
        }
    }

    /// Shows this place of the source and puts the caret there.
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
        shown = file;
        Panes.show(editor, file.isPresent());
        editor.getChildren().setAll(file.map(_ -> currentEditor()).stream().toList());
        showVariant();
    }

    /// The editor of the file that is shown; each has its own caret and undo history.
    private CodeBox currentEditor() {
        return shown.map(file -> boxes.computeIfAbsent(file, this::createEditor))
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
        if (shown.isEmpty()) {
            Panes.show(variantDescription, false);
            return;
        }
        var variant = model.variant();
        Panes.show(variantDescription, variant.isPresent());
        // Its lines end where those of the file do; here they have another width.
        variant.ifPresent(current ->
                variantDescription.setText(
                        current.story().strip().replaceAll("(?<!\n)\n(?!\n)", " ")));
        var blocks =
                shown.flatMap(open ->
                                variant.map(current ->
                                        ChangedLines.of(current, open.textProperty().get())))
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
