package dev.ironwright.workbench.bounds;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Locale;

/// The heading of a part of the form that is folded at first.
final class FoldHeader extends HBox {

    FoldHeader(String title, ObservableValue<String> summary, String helpText, Node content) {
        super(8);
        setAlignment(Pos.CENTER_LEFT);
        var summaryLabel = new Label();
        summaryLabel.getStyleClass().add("form-hint");
        summaryLabel.textProperty().bind(summary);
        var button = new ToggleButton("", Icons.of(Feather.CHEVRON_DOWN));
        button.getStyleClass().add("fold");
        Buttons.setHelpText(button, helpText);
        button.setAccessibleText(helpText);
        button.setId("fold-" + title.toLowerCase(Locale.ROOT));
        button.selectedProperty().subscribe(isExpanded -> Panes.setShown(content, isExpanded));
        getChildren().addAll(Panes.headingLabel(title), summaryLabel, Panes.spacer(), button);
    }
}
