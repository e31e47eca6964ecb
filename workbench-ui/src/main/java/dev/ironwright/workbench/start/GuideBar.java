package dev.ironwright.workbench.start;

import com.google.common.base.Splitter;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// Shows the current instruction of a guide below the page.
public final class GuideBar extends HBox {
    private final Label position = new Label();
    private final TextFlow instruction = new TextFlow();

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
        getChildren().addAll(position, instruction, closeButton);
        viewModel
                .progressProperty()
                .subscribe(progress -> {
                    Panes.setShown(this, progress.isPresent());
                    progress.ifPresent(this::show);
                });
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
