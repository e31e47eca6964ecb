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

    private static final int MOST_ROWS = 12;

    private final SourceViewModel model;
    private final Runnable saveAs;
    private final TextArea difference = new TextArea();
    private Subscription watching = Subscription.EMPTY;

    /// @param saveAs saves the text of the editor under another name
    EditConflictView(SourceViewModel model, Runnable saveAs) {
        this.model = model;
        this.saveAs = saveAs;
        getStyleClass().add("clash");
        setMinHeight(USE_PREF_SIZE);
        difference.setEditable(false);
        difference.setId("clash-difference");
        difference.getStyleClass().add("difference");
        model.fileProperty().subscribe(this::watch);
    }

    private void watch(Optional<OpenFile> shown) {
        watching.unsubscribe();
        Panes.show(this, false);
        watching =
                shown.map(file -> file.clashProperty().subscribe(clash -> show(file, clash)))
                        .orElse(Subscription.EMPTY);
    }

    private void show(OpenFile file, Optional<EditConflict> clash) {
        Panes.show(this, clash.isPresent());
        clash.ifPresent(now -> {
            var text = new Label(words(file, now));
            text.setWrapText(true);
            text.setMinHeight(USE_PREF_SIZE);
            HBox.setHgrow(text, Priority.ALWAYS);
            var line = new HBox(10, Icons.of(Feather.ALERT_TRIANGLE), text);
            line.setAlignment(Pos.CENTER_LEFT);
            getChildren().setAll(line, answers(file, now));
        });
    }

    private static String words(OpenFile file, EditConflict clash) {
        return switch (clash) {
            case EditConflict.Changed _ ->
                    ("Another program changed %s while you were editing it. Choose a"
                                    + " version before saving or running.")
                            .formatted(file.shortName());
            case EditConflict.Gone _ ->
                    "%s was deleted or renamed. Save it again to keep the editor's text."
                            .formatted(file.shortName());
            case EditConflict.Unreadable(var why) ->
                    "%s is no longer readable (%s). Save your version under another name."
                            .formatted(file.shortName(), why);
        };
    }

    private FlowPane answers(OpenFile file, EditConflict clash) {
        var answers = new FlowPane(8, 6);
        var other = button("save-mine-as", "Save mine under another name…", saveAs);
        switch (clash) {
            case EditConflict.Changed(var theirs) -> {
                var show = button("show-difference", "Show the difference", () -> {});
                show.setOnAction(_ -> differ(file, theirs.text()));
                var mine = button("keep-mine", "Keep mine", () -> model.keepMine(file));
                mine.setTooltip(Buttons.tooltip("The next save will overwrite the file on disk"));
                var take = button("take-theirs", "Take theirs", () -> model.takeTheirs(file));
                take.setTooltip(
                        Buttons.tooltip("Load the file from disk. Ctrl+Z restores your version."));
                answers.getChildren().addAll(show, mine, take, other);
            }
            case EditConflict.Gone _ ->
                    answers.getChildren()
                            .addAll(
                                    button(
                                            "write-again",
                                            "Save it again as " + file.shortName(),
                                            () -> {
                                                model.keepMine(file);
                                                model.save();
                                            }),
                                    other);
            case EditConflict.Unreadable _ -> answers.getChildren().add(other);
        }
        return answers;
    }

    private void differ(OpenFile file, String theirs) {
        if (!getChildren().remove(difference)) {
            var lines = LineDiff.of(theirs, file.textProperty().get());
            difference.setText("- on disk   + here\n\n" + lines);
            difference.setPrefRowCount(Math.min(MOST_ROWS, 2 + (int) lines.lines().count()));
            getChildren().add(difference);
        }
    }

    private static Button button(String id, String words, Runnable action) {
        var button = new Button(words);
        button.setId(id);
        button.getStyleClass().add("small");
        button.setOnAction(_ -> action.run());
        return button;
    }
}
