package dev.ironwright.workbench.source;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;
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

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A bar above the editor that reports a conflicting external change and offers resolutions.
final class EditConflictView extends VBox {

    private static final int MAX_DIFF_ROWS = 12;

    private final SourceViewModel viewModel;
    private final Runnable onSaveAs;
    private final TextArea diffArea = new TextArea();
    private Subscription conflictSubscription = Subscription.EMPTY;

    /// @param onSaveAs saves the text of the editor under another name
    EditConflictView(SourceViewModel viewModel, Runnable onSaveAs) {
        this.viewModel = viewModel;
        this.onSaveAs = onSaveAs;
        getStyleClass().add("clash");
        setMinHeight(USE_PREF_SIZE);
        diffArea.setEditable(false);
        diffArea.setId("clash-difference");
        diffArea.getStyleClass().add("difference");
        viewModel.displayedFileProperty().subscribe(this::observeConflictsOf);
    }

    private void observeConflictsOf(Optional<OpenFile> displayedFile) {
        conflictSubscription.unsubscribe();
        Panes.setShown(this, false);
        conflictSubscription =
                displayedFile
                        .map(file ->
                                file.conflictProperty()
                                        .subscribe(conflict -> showConflict(file, conflict)))
                        .orElse(Subscription.EMPTY);
    }

    private void showConflict(OpenFile file, Optional<EditConflict> conflict) {
        Panes.setShown(this, conflict.isPresent());
        conflict.ifPresent(currentConflict -> {
            var messageLabel = new Label(describeConflict(file, currentConflict));
            messageLabel.setWrapText(true);
            messageLabel.setMinHeight(USE_PREF_SIZE);
            HBox.setHgrow(messageLabel, Priority.ALWAYS);
            var messageRow = new HBox(10, Icons.of(Feather.ALERT_TRIANGLE), messageLabel);
            messageRow.setAlignment(Pos.CENTER_LEFT);
            getChildren().setAll(messageRow, resolutionButtons(file, currentConflict));
        });
    }

    private static String describeConflict(OpenFile file, EditConflict conflict) {
        return switch (conflict) {
            case EditConflict.ChangedOnDisk _ ->
                    ("Another program changed %s while you were editing it. Choose a"
                                    + " version before saving or running.")
                            .formatted(file.shortName());
            case EditConflict.DeletedOnDisk _ ->
                    "%s was deleted or renamed. Save it again to keep the editor's text."
                            .formatted(file.shortName());
            case EditConflict.Unreadable(var reason) ->
                    "%s is no longer readable (%s). Save your version under another name."
                            .formatted(file.shortName(), reason);
        };
    }

    private FlowPane resolutionButtons(OpenFile file, EditConflict conflict) {
        var resolutionButtons = new FlowPane(8, 6);
        var saveAsButton = createButton("save-mine-as", "Save mine under another name…", onSaveAs);
        switch (conflict) {
            case EditConflict.ChangedOnDisk(var diskText) -> {
                var showDiffButton =
                        createButton("show-difference", "Show the difference", () -> {});
                showDiffButton.setOnAction(_ -> toggleDiff(file, diskText.normalizedText()));
                var keepEditorVersionButton =
                        createButton(
                                "keep-mine", "Keep mine", () -> viewModel.keepEditorVersion(file));
                keepEditorVersionButton.setTooltip(
                        Buttons.createTooltip("The next save will overwrite the file on disk"));
                var loadDiskVersionButton =
                        createButton(
                                "take-theirs",
                                "Take theirs",
                                () -> viewModel.takeDiskVersion(file));
                loadDiskVersionButton.setTooltip(
                        Buttons.createTooltip(
                                "Load the file from disk. "
                                        + Shortcut.UNDO.text()
                                        + " restores your version."));
                resolutionButtons
                        .getChildren()
                        .addAll(
                                showDiffButton,
                                keepEditorVersionButton,
                                loadDiskVersionButton,
                                saveAsButton);
            }
            case EditConflict.DeletedOnDisk _ ->
                    resolutionButtons
                            .getChildren()
                            .addAll(
                                    createButton(
                                            "write-again",
                                            "Save it again as " + file.shortName(),
                                            () -> {
                                                viewModel.keepEditorVersion(file);
                                                viewModel.saveAndCompile();
                                            }),
                                    saveAsButton);
            case EditConflict.Unreadable _ -> resolutionButtons.getChildren().add(saveAsButton);
        }
        return resolutionButtons;
    }

    private void toggleDiff(OpenFile file, String diskText) {
        if (!getChildren().remove(diffArea)) {
            var diffText = unifiedDiff(diskText, file.textProperty().get());
            diffArea.setText("- on disk   + here\n\n" + diffText);
            diffArea.setPrefRowCount(Math.min(MAX_DIFF_ROWS, 2 + (int) diffText.lines().count()));
            getChildren().add(diffArea);
        }
    }

    /// Returns the changes with two lines of context, without the header that names the files.
    private static String unifiedDiff(String oldText, String newText) {
        var oldLines = List.of(oldText.split("\n", -1));
        var patch = DiffUtils.diff(oldLines, List.of(newText.split("\n", -1)));
        return UnifiedDiffUtils.generateUnifiedDiff("", "", oldLines, patch, 2).stream()
                .skip(2)
                .collect(Collectors.joining("\n"));
    }

    private static Button createButton(String id, String text, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.getStyleClass().add("small");
        button.setOnAction(_ -> action.run());
        return button;
    }
}
