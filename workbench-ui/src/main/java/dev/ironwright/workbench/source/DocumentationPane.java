package dev.ironwright.workbench.source;

import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// A signature above its documentation. Both wrap, and an empty one takes no space.

final class DocumentationPane extends VBox {

    private final Label signatureLabel = createLabel("completion-signature");
    private final Label docLabel = createLabel("completion-doc");

    DocumentationPane() {
        getChildren().addAll(signatureLabel, docLabel);
    }

    void show(String signature, String doc) {
        signatureLabel.setText(signature);
        docLabel.setText(doc);
    }

    private static Label createLabel(String styleClass) {
        var label = new Label("");
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMaxWidth(Double.MAX_VALUE);
        label.textProperty().subscribe(text -> Panes.setShown(label, !text.isEmpty()));
        return label;
    }
}
