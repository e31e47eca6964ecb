package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.util.StringConverter;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;

/// The editor's header: the file selector and the edited, read-only and compilation indicators.
final class EditorHeader extends HBox {

    private final SourceViewModel viewModel;
    private final Label fileNameLabel = new Label();
    private final Label editedBadge = new Label("edited");
    private final ComboBox<OpenFile> fileSelector = new ComboBox<>();

    EditorHeader(SourceViewModel viewModel, Runnable onSaveCopy) {
        this.viewModel = viewModel;
        getStyleClass().add("pane-head");
        setAlignment(Pos.CENTER_LEFT);
        fileNameLabel.getStyleClass().add("file-name");
        editedBadge.getStyleClass().add("badge-changed");
        Buttons.setHelpText(editedBadge, "Not saved yet: Ctrl+S saves and compiles.");
        var readOnlyBadge = new Label("Read only", Icons.of(Feather.LOCK));
        readOnlyBadge.getStyleClass().add("badge-quiet");
        readOnlyBadge.setMinWidth(USE_PREF_SIZE);
        var saveCopyLink = Buttons.linkButton("Save a copy to edit…", onSaveCopy);
        saveCopyLink.setId("save-copy");
        var statusLabel = new Label();
        statusLabel.getStyleClass().add("badge-quiet");
        statusLabel
                .textProperty()
                .bind(viewModel.compilationStateProperty().map(EditorHeader::statusText));
        Buttons.setHelpText(fileSelector, "Select the file to edit");
        configureFileSelector();
        viewModel.openFilesProperty().subscribe(this::showFiles);
        viewModel.displayedFileProperty().subscribe(this::showFileName);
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
                fileSelector,
                editedBadge,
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

    private static String statusText(CompilationState state) {
        return switch (state) {
            case CompilationState.NoModel _, CompilationState.Ready _ -> "";
            case CompilationState.Compiling _ -> "compiling…";
            case CompilationState.LoadFailed _ -> "does not compile";
        };
    }

    private void configureFileSelector() {
        fileSelector.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable OpenFile file) {
                        return file == null ? "" : file.shortName();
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

    private void showFiles(List<OpenFile> files) {
        fileSelector.getItems().setAll(files);
        Panes.setShown(fileSelector, files.size() > 1);
        Panes.setShown(fileNameLabel, files.size() <= 1);
    }

    private void showFileName(Optional<OpenFile> file) {
        fileNameLabel.setText(file.map(OpenFile::shortName).orElse("Model"));
        fileSelector.setValue(file.orElse(null));
    }
}
