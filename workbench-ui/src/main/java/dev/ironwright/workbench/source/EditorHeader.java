package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.util.StringConverter;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The editor's header: the file selector and the edited, read-only and compilation indicators.
final class EditorHeader extends HBox {

    /// The room for tabs, in characters. A drop-down list replaces tabs that need more.
    private static final int MAX_TABS_LENGTH = 56;

    private final SourceViewModel viewModel;
    private final Runnable focusEditor;
    private final HBox fileTabs = new HBox(2);
    private final Label fileNameLabel = new Label();
    private final Label editedBadge = new Label("edited");
    private final ComboBox<OpenFile> fileSelector = new ComboBox<>();

    EditorHeader(
            SourceViewModel viewModel,
            Runnable onSaveCopy,
            Runnable onNewFile,
            Runnable focusEditor) {
        this.viewModel = viewModel;
        this.focusEditor = focusEditor;
        getStyleClass().add("pane-head");
        setAlignment(Pos.CENTER_LEFT);
        fileNameLabel.getStyleClass().add("file-name");
        editedBadge.getStyleClass().add("badge-changed");
        Buttons.setHelpText(
                editedBadge, "Not saved yet: " + Shortcut.SAVE.text() + " saves and compiles.");
        var readOnlyBadge = new Label("Read only", Icons.of(Feather.LOCK));
        readOnlyBadge.getStyleClass().add("badge-quiet");
        readOnlyBadge.setMinWidth(USE_PREF_SIZE);
        var saveCopyLink = Buttons.linkButton("Save a copy to edit…", onSaveCopy);
        saveCopyLink.setId("save-copy");
        var statusLabel = new Label();
        statusLabel.getStyleClass().add("badge-quiet");
        statusLabel
                .textProperty()
                .bind(
                        Bindings.createStringBinding(
                                this::statusText,
                                viewModel.compilationStateProperty(),
                                viewModel.hasUnsavedChangesProperty()));
        Buttons.setHelpText(fileSelector, "Select the file to edit");
        configureFileSelector();
        viewModel.openFilesProperty().subscribe(_ -> showFiles());
        viewModel.displayedFileProperty().subscribe(_ -> showFiles());
        viewModel
                .hasUnsavedChangesProperty()
                .subscribe(hasUnsavedChanges -> Panes.setShown(editedBadge, hasUnsavedChanges));
        viewModel
                .saveLocationProperty()
                .subscribe(_ -> updateReadOnlyBadge(readOnlyBadge, saveCopyLink));
        viewModel
                .openFilesProperty()
                .subscribe(_ -> updateReadOnlyBadge(readOnlyBadge, saveCopyLink));
        Panes.addWhenShown(
                this,
                fileNameLabel,
                fileTabs,
                fileSelector,
                createNewFileButton(onNewFile),
                editedBadge,
                createUnusedBadge(),
                statusLabel,
                Panes.spacer(),
                readOnlyBadge,
                saveCopyLink);
    }

    private void updateReadOnlyBadge(Label readOnlyBadge, Node saveCopyLink) {
        var isReadOnly =
                viewModel.saveLocationProperty().get().isEmpty()
                        && !viewModel.openFilesProperty().get().isEmpty();
        Panes.setShown(readOnlyBadge, isReadOnly);
        Panes.setShown(saveCopyLink, isReadOnly);
    }

    private String statusText() {
        return switch (viewModel.compilationStateProperty().get()) {
            case CompilationState.NoModel _, CompilationState.Ready _ -> "";
            case CompilationState.Compiling _ -> "compiling…";
            case CompilationState.LoadFailed _ ->
                    viewModel.hasUnsavedChangesProperty().get() ? "" : "has errors";
        };
    }

    private void configureFileSelector() {
        fileSelector.setOnHidden(_ -> focusEditor.run());
        fileSelector.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable OpenFile file) {
                        return file == null ? "" : labelOf(file);
                    }

                    @Override
                    public @Nullable OpenFile fromString(String text) {
                        return null;
                    }
                });
        fileSelector
                .valueProperty()
                .subscribe(selectedFile ->
                        Optional.ofNullable(selectedFile)
                                .ifPresent(file -> viewModel.showFile(file.name())));
    }

    private Button createNewFileButton(Runnable onNewFile) {
        var button =
                Buttons.iconButton(
                        Feather.FILE_PLUS, Shortcut.NEW_FILE.label("New file"), onNewFile);
        button.setId("new-file");
        button.disableProperty().bind(viewModel.displayedFileProperty().map(Optional::isEmpty));
        viewModel
                .saveLocationProperty()
                .subscribe(location -> Panes.setShown(button, location.isPresent()));
        return button;
    }

    private Label createUnusedBadge() {
        var badge = new Label("not part of the model yet");
        badge.setId("unused-file");
        badge.getStyleClass().add("badge-quiet");
        Buttons.setHelpText(
                badge,
                "A file joins the model when the model uses it, or when it declares an action or a"
                        + " claim about the model's types.");
        viewModel
                .displayedFileProperty()
                .flatMap(file ->
                        file.map(OpenFile::unusedProperty).orElseGet(SimpleBooleanProperty::new))
                .subscribe(isUnused -> Panes.setShown(badge, isUnused));
        return badge;
    }

    /// Returns the file's name, with its folder if another file has the same name.
    private String labelOf(OpenFile file) {
        boolean isAmbiguous =
                viewModel.openFilesProperty().get().stream()
                        .anyMatch(other ->
                                !other.equals(file) && other.shortName().equals(file.shortName()));
        var path = Path.of(file.name());
        return isAmbiguous
                ? path.subpath(Math.max(0, path.getNameCount() - 2), path.getNameCount()).toString()
                : file.shortName();
    }

    private void showFiles() {
        var files = viewModel.openFilesProperty().get();
        var displayedFile = viewModel.displayedFileProperty().get();
        boolean tabsFit =
                files.stream().mapToInt(file -> labelOf(file).length() + 3).sum()
                        <= MAX_TABS_LENGTH;
        fileNameLabel.setText(displayedFile.map(OpenFile::shortName).orElse("Model"));
        fileTabs.setAlignment(Pos.CENTER_LEFT);
        fileTabs.getChildren()
                .setAll(tabsFit ? files.stream().map(this::createTab).toList() : List.of());
        if (!fileSelector.getItems().equals(files)) {
            fileSelector.setValue(null);
            fileSelector.getItems().setAll(files);
        }
        fileSelector.setValue(displayedFile.filter(files::contains).orElse(null));
        Panes.setShown(fileNameLabel, files.size() <= 1);
        Panes.setShown(fileTabs, files.size() > 1 && tabsFit);
        Panes.setShown(fileSelector, files.size() > 1 && !tabsFit);
    }

    private ToggleButton createTab(OpenFile file) {
        var tab = new ToggleButton(labelOf(file));
        tab.getStyleClass().add("file-tab");
        tab.setMnemonicParsing(false);
        tab.setSelected(viewModel.displayedFileProperty().get().equals(Optional.of(file)));
        tab.setOnAction(_ -> {
            tab.setSelected(true);
            viewModel.showFile(file.name());
            focusEditor.run();
        });
        Buttons.setHelpText(tab, file.name());
        return tab;
    }
}
