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
final class SourceHead extends HBox {

    private final SourceViewModel model;
    private final Label name = new Label();
    private final Label editedBadge = new Label("edited");
    private final ComboBox<OpenFile> fileSelector = new ComboBox<>();

    SourceHead(SourceViewModel model, Runnable saveCopy) {
        this.model = model;
        getStyleClass().add("pane-head");
        setAlignment(Pos.CENTER_LEFT);
        name.getStyleClass().add("file-name");
        editedBadge.getStyleClass().add("badge-changed");
        Buttons.setHelp(editedBadge, "Not saved yet: Ctrl+S saves and compiles.");
        var readOnly = new Label("Read only", Icons.of(Feather.LOCK));
        readOnly.getStyleClass().add("badge-quiet");
        readOnly.setMinWidth(USE_PREF_SIZE);
        var copy = Buttons.link("Save a copy to edit…", saveCopy);
        copy.setId("save-copy");
        var status = new Label();
        status.getStyleClass().add("badge-quiet");
        status.textProperty().bind(model.stateProperty().map(SourceHead::status));
        Buttons.setHelp(fileSelector, "Select the file to edit");
        prepareChoice();
        model.filesProperty().subscribe(this::showFiles);
        model.fileProperty().subscribe(this::show);
        model.dirtyProperty().subscribe(dirty -> Panes.show(editedBadge, dirty));
        model.saveLocationProperty().subscribe(_ -> updateReadOnly(readOnly, copy));
        model.filesProperty().subscribe(_ -> updateReadOnly(readOnly, copy));
        Panes.addWhenShown(
                this, name, fileSelector, editedBadge, status, Panes.spacer(), readOnly, copy);
    }

    private void updateReadOnly(Label readOnly, Node copy) {
        var isReadOnly =
                model.saveLocationProperty().get().isEmpty()
                        && !model.filesProperty().get().isEmpty();
        Panes.show(readOnly, isReadOnly);
        Panes.show(copy, isReadOnly);
    }

    private static String status(ModelState state) {
        return switch (state) {
            case ModelState.None _, ModelState.Ready _ -> "";
            case ModelState.Compiling _ -> "compiling…";
            case ModelState.Broken _ -> "does not compile";
        };
    }

    private void prepareChoice() {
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
                .subscribe(selected ->
                        Optional.ofNullable(selected).ifPresent(file -> model.show(file.name())));
    }

    private void showFiles(List<OpenFile> files) {
        fileSelector.getItems().setAll(files);
        Panes.show(fileSelector, files.size() > 1);
        Panes.show(name, files.size() <= 1);
    }

    private void show(Optional<OpenFile> file) {
        name.setText(file.map(OpenFile::shortName).orElse("Model"));
        fileSelector.setValue(file.orElse(null));
    }
}
