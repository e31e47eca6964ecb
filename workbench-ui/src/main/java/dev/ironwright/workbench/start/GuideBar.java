package dev.ironwright.workbench.start;

import com.google.common.base.Splitter;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.binding.Bindings;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// Shows the current instruction of a guide below the page.
public final class GuideBar extends HBox {
    private static final double INSTRUCTION_WIDTH = 480;
    private static final double MAX_INSTRUCTION_SHARE = 0.38;

    private final Label position = new Label();
    private final TextFlow instruction = new TextFlow();
    private final VBox statusSlot = new VBox();

    public GuideBar(GuideViewModel viewModel) {
        getStyleClass().add("guide");
        setMinHeight(USE_PREF_SIZE);
        setFillHeight(false);
        position.setId("guide-position");
        position.setMinWidth(USE_PREF_SIZE);
        instruction.setId("guide-instruction");
        setHgrow(instruction, Priority.ALWAYS);
        var closeButton = Buttons.linkButton("Close the guide", viewModel::close);
        closeButton.setId("close-guide");
        // The instruction takes the width that a message leaves.
        var width =
                Bindings.when(Bindings.isEmpty(statusSlot.getChildren()))
                        .then(USE_COMPUTED_SIZE)
                        .otherwise(
                                Bindings.min(
                                        INSTRUCTION_WIDTH,
                                        widthProperty().multiply(MAX_INSTRUCTION_SHARE)));
        instruction.prefWidthProperty().bind(width);
        instruction.minWidthProperty().bind(width);
        statusSlot.setMinWidth(0);
        getChildren().addAll(position, instruction, statusSlot, closeButton);
        viewModel
                .progressProperty()
                .subscribe(progress -> {
                    Panes.setShown(this, progress.isPresent());
                    progress.ifPresent(this::show);
                });
    }

    /// Returns the place for a page's messages, which would otherwise need a second bar.
    public Pane statusSlot() {
        return statusSlot;
    }

    private void show(GuideViewModel.Progress progress) {
        position.setText("Guide " + progress.number() + "/" + progress.count());
        instruction.setAccessibleText(progress.instruction().replace("*", ""));
        instruction.getChildren().clear();
        boolean isMarked = false;
        for (var part : Splitter.on('*').split(progress.instruction())) {
            var text = new Text(part);
            text.getStyleClass().add("markdown-text");
            if (isMarked) {
                text.getStyleClass().add("markdown-strong");
            }
            instruction.getChildren().add(text);
            isMarked = !isMarked;
        }
    }
}
