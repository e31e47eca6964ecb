package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;

/// A bar above the editor that reports a conflicting external change and offers resolutions.
final class EditConflictView extends VBox {

    private static final int MAX_ROWS = 12;

    private final SourceViewModel model;
    private final Runnable saveAs;
    private final TextArea difference = new TextArea();
    private Subscription subscription = Subscription.EMPTY;

    /// @param saveAs saves the text of the editor under another name
    EditConflictView(SourceViewModel model, Runnable saveAs) {
        this.model = model;
        this.saveAs = saveAs;
        getStyleClass().add("clash");
        setMinHeight(USE_PREF_SIZE);
        difference.setEditable(false);
        difference.setId("clash-difference");
        difference.getStyleClass().add("difference");
        model.fileProperty().subscribe(this::observe);
    }

    private void observe(Optional<OpenFile> displayedFile) {
        subscription.unsubscribe();
        Panes.show(this, false);
        subscription =
                displayedFile
                        .map(file ->
                                file.conflictProperty().subscribe(conflict -> show(file, conflict)))
                        .orElse(Subscription.EMPTY);
    }

    private void show(OpenFile file, Optional<EditConflict> conflict) {
        Panes.show(this, conflict.isPresent());
        conflict.ifPresent(current -> {
            var text = new Label(describe(file, current));
            text.setWrapText(true);
            text.setMinHeight(USE_PREF_SIZE);
            HBox.setHgrow(text, Priority.ALWAYS);
            var line = new HBox(10, Icons.of(Feather.ALERT_TRIANGLE), text);
            line.setAlignment(Pos.CENTER_LEFT);
            getChildren().setAll(line, resolutionButtons(file, current));
        });
    }

    private static String describe(OpenFile file, EditConflict conflict) {
        return switch (conflict) {
            case EditConflict.Changed _ ->
                    ("Another program changed %s while you were editing it. Choose a"
                                    + " version before saving or running.")
                            .formatted(file.shortName());
            case EditConflict.Deleted _ ->
                    "%s was deleted or renamed. Save it again to keep the editor's text."
                            .formatted(file.shortName());
            case EditConflict.Unreadable(var reason) ->
                    "%s is no longer readable (%s). Save your version under another name."
                            .formatted(file.shortName(), reason);
        };
    }

    private FlowPane resolutionButtons(OpenFile file, EditConflict conflict) {
        var resolutionButtons = new FlowPane(8, 6);
        var saveElsewhere = button("save-mine-as", "Save mine under another name…", saveAs);
        switch (conflict) {
            case EditConflict.Changed(var diskText) -> {
                var show = button("show-difference", "Show the difference", () -> {});
                show.setOnAction(_ -> toggleDiff(file, diskText.text()));
                var keepMine = button("keep-mine", "Keep mine", () -> model.keepMine(file));
                keepMine.setTooltip(
                        Buttons.tooltip("The next save will overwrite the file on disk"));
                var takeTheirs = button("take-theirs", "Take theirs", () -> model.takeTheirs(file));
                takeTheirs.setTooltip(
                        Buttons.tooltip("Load the file from disk. Ctrl+Z restores your version."));
                resolutionButtons.getChildren().addAll(show, keepMine, takeTheirs, saveElsewhere);
            }
            case EditConflict.Deleted _ ->
                    resolutionButtons
                            .getChildren()
                            .addAll(
                                    button(
                                            "write-again",
                                            "Save it again as " + file.shortName(),
                                            () -> {
                                                model.keepMine(file);
                                                model.save();
                                            }),
                                    saveElsewhere);
            case EditConflict.Unreadable _ -> resolutionButtons.getChildren().add(saveElsewhere);
        }
        return resolutionButtons;
    }

    private void toggleDiff(OpenFile file, String diskText) {
        if (!getChildren().remove(difference)) {
            var lines = LineDiff.of(diskText, file.textProperty().get());
            difference.setText("- on disk   + here\n\n" + lines);
            difference.setPrefRowCount(Math.min(MAX_ROWS, 2 + (int) lines.lines().count()));
            getChildren().add(difference);
        }
    }

    private static Button button(String id, String text, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.getStyleClass().add("small");
        button.setOnAction(_ -> action.run());
        return button;
    }
}
