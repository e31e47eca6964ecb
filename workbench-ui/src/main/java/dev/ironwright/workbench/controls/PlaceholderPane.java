package dev.ironwright.workbench.controls;

import dev.ironwright.workbench.theme.Icons;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.scene.text.TextAlignment;

import org.kordamp.ikonli.feather.Feather;

/// A placeholder for a pane without content, with an icon, a title and a hint.
public final class PlaceholderPane extends VBox {

    public PlaceholderPane(Feather icon, String title, String hint) {
        getStyleClass().add("empty-pane");
        setAlignment(Pos.CENTER);
        getChildren()
                .addAll(Icons.of(icon, "empty-icon"), createCenteredLabel(title, "empty-title"));
        getChildren().add(createCenteredLabel(hint, "empty-todo"));
    }

    private static Label createCenteredLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMaxWidth(380);
        label.setAlignment(Pos.CENTER);
        label.setTextAlignment(TextAlignment.CENTER);
        return label;
    }
}
