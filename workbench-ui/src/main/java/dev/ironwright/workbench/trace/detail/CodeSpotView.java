package dev.ironwright.workbench.trace.detail;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.workbench.code.CodeBox;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;

import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// A read-only editor that highlights the selected step's code.
public final class CodeSpotView extends VBox {

    private final Label file = new Label();
    private final StackPane body = new StackPane();

    /// Created on first use, because creating an editor would slow down startup.
    private @Nullable CodeBox editor;

    /// Covers the editor when there is no code. The editor stays in the scene, because its
    /// lines would otherwise be styled before the theme's colours can be resolved.
    private final StackPane placeholder = new StackPane();

    private final PauseTransition debounce;

    private final String title;
    private @Nullable CodeSpot currentLocation;

    /// @param delay the debounce time in milliseconds. Code is slow to render, so fast
    /// navigation should not wait for it, nor for two panes at once.
    public CodeSpotView(String title, ObservableValue<CodeSpot> codeLocation, int delay) {
        this.title = title;
        debounce = new PauseTransition(Duration.millis(delay));
        getStyleClass().add("code-spot");
        file.getStyleClass().add("badge-quiet");
        var header = new HBox(8, Panes.heading(title), file);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        body.getChildren().setAll(placeholder);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().addAll(header, body);
        debounce.setOnFinished(_ -> show(codeLocation.getValue()));
        codeLocation.subscribe(_ -> debounce.playFromStart());
    }

    private void show(CodeSpot codeLocation) {
        if (codeLocation.equals(currentLocation)) {
            return;
        }
        currentLocation = codeLocation;
        placeholder.setVisible(codeLocation instanceof CodeSpot.Unavailable);
        switch (codeLocation) {
            case CodeSpot.Found(var name, var span) -> {
                file.setText(shortName(span.file()) + " · " + name);
                show(span);
            }
            case CodeSpot.Unavailable(var reason) -> {
                file.setText("");
                placeholder.getChildren().setAll(new EmptyPane(Feather.CODE, title, reason));
                if (editor != null) {
                    editor.setVisible(false);
                }
            }
        }
    }

    private void show(Span span) {
        if (editor == null) {
            editor = new CodeBox();
            editor.area().setEditable(false);
            body.getChildren().addFirst(editor);
        }
        editor.setVisible(true);
        editor.show(span.file().text());
        // Scroll first, because marking lines invalidates the visible range.
        editor.reveal(span.firstLine(), span.lastLine());
        editor.markLines(
                List.of(new CodeBox.Lines(span.firstLine(), span.lastLine(), "current-line")));
    }

    private static String shortName(SourceFile file) {
        return file.name().substring(file.name().lastIndexOf('/') + 1);
    }
}
