package dev.ironwright.workbench.controls;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;

/// Replaces the success colour with grey throughout a view whose results are outdated.
public final class OutdatedStyle {
    private static final String STYLE_CLASS = "outdated";

    private OutdatedStyle() {}

    public static void bind(Node view, ObservableValue<Boolean> outdated) {
        outdated.subscribe(isOutdated -> {
            view.getStyleClass().remove(STYLE_CLASS);
            if (isOutdated) {
                view.getStyleClass().add(STYLE_CLASS);
            }
        });
    }

    /// Returns a label that is shown only while the results are outdated.
    public static Label note(String text, ObservableValue<Boolean> outdated) {
        var label = new Label(text);
        label.getStyleClass().add("outdated-note");
        outdated.subscribe(isOutdated -> Panes.setShown(label, isOutdated));
        return label;
    }
}
