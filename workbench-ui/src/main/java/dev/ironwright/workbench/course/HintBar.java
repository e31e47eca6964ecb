package dev.ironwright.workbench.course;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.value.ObservableValue;
import javafx.scene.layout.HBox;

import java.util.Optional;

/// Shows a level's hint above its counterexample.
public final class HintBar extends HBox {

    public HintBar(LabViewModel lab, ObservableValue<Optional<DisplayedTrace>> displayedTrace) {
        getStyleClass().addAll("standing-line", "standing-told");
        setMinHeight(USE_PREF_SIZE);
        var label = LevelsView.wrappingLabel("", "trace-hint");
        getChildren().add(label);
        displayedTrace.subscribe(trace -> {
            var hint = trace.map(lab::hintFor).orElse("");
            label.setText("Hint: " + hint);
            Panes.setShown(this, !hint.isEmpty());
        });
    }
}
