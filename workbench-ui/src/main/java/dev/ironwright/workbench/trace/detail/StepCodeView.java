package dev.ironwright.workbench.trace.detail;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.workbench.code.JavaCodeEditor;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;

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
public final class StepCodeView extends VBox {

    private final Label fileLabel = new Label();
    private final StackPane bodyPane = new StackPane();

    /// Created on first use, because creating an editor would slow down startup.
    private @Nullable JavaCodeEditor editor;

    /// Covers the editor when there is no code. The editor stays in the scene, because its
    /// lines would otherwise be styled before the theme's colours can be resolved.
    private final StackPane placeholderPane = new StackPane();

    private final PauseTransition debounceTimer;

    private final String title;
    private @Nullable StepCodeLocation currentLocation;

    /// @param debounceMillis the debounce time in milliseconds. Code is slow to render, so fast
    /// navigation should not wait for it, nor for two panes at once.
    public StepCodeView(
            String title, ObservableValue<StepCodeLocation> codeLocation, int debounceMillis) {
        this.title = title;
        debounceTimer = new PauseTransition(Duration.millis(debounceMillis));
        getStyleClass().add("code-spot");
        fileLabel.getStyleClass().add("badge-quiet");
        var header = new HBox(8, Panes.headingLabel(title), fileLabel);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        bodyPane.getChildren().setAll(placeholderPane);
        VBox.setVgrow(bodyPane, Priority.ALWAYS);
        getChildren().addAll(header, bodyPane);
        debounceTimer.setOnFinished(_ -> showLocation(codeLocation.getValue()));
        codeLocation.subscribe(_ -> debounceTimer.playFromStart());
    }

    private void showLocation(StepCodeLocation codeLocation) {
        if (codeLocation.equals(currentLocation)) {
            return;
        }
        currentLocation = codeLocation;
        placeholderPane.setVisible(codeLocation instanceof StepCodeLocation.Unavailable);
        switch (codeLocation) {
            case StepCodeLocation.Available(var actionOrMethodName, var span) -> {
                fileLabel.setText(shortFileName(span.file()) + " · " + actionOrMethodName);
                showSpan(span);
            }
            case StepCodeLocation.Unavailable(var reason) -> {
                fileLabel.setText("");
                placeholderPane
                        .getChildren()
                        .setAll(new PlaceholderPane(Feather.CODE, title, reason));
                if (editor != null) {
                    editor.setVisible(false);
                }
            }
        }
    }

    private void showSpan(Span span) {
        if (editor == null) {
            editor = new JavaCodeEditor();
            editor.codeArea().setEditable(false);
            bodyPane.getChildren().addFirst(editor);
        }
        editor.setVisible(true);
        editor.loadText(span.file().text());
        // Scroll first, because marking lines invalidates the visible range.
        editor.revealLines(span.firstLine(), span.lastLine());
        editor.markLines(
                List.of(
                        new JavaCodeEditor.LineRange(
                                span.firstLine(), span.lastLine(), "current-line")));
    }

    private static String shortFileName(SourceFile file) {
        return file.name().substring(file.name().lastIndexOf('/') + 1);
    }
}
