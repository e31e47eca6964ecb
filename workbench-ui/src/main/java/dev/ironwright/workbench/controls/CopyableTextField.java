package dev.ironwright.workbench.controls;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

import org.kordamp.ikonli.feather.Feather;

/// A read-only text field with a button that copies its text to the clipboard.
public final class CopyableTextField extends HBox {

    private CopyableTextField(
            TextInputControl textField, ObservableValue<String> text, String tooltipText) {
        textField.setEditable(false);
        textField.getStyleClass().add("copy-field");
        textField.textProperty().bind(text);
        Buttons.setHelpText(textField, tooltipText);
        HBox.setHgrow(textField, Priority.ALWAYS);
        var copyButton =
                Buttons.iconButton(Feather.COPY, "Copy", () -> copyToClipboard(text.getValue()));
        copyButton.disableProperty().bind(textField.textProperty().isEmpty());
        getStyleClass().add("copy-line");
        getChildren().addAll(textField, copyButton);
    }

    /// Creates a single-line field.
    public static CopyableTextField singleLine(ObservableValue<String> text, String tooltipText) {
        var copyableField = new CopyableTextField(new TextField(), text, tooltipText);
        copyableField.setAlignment(Pos.CENTER_LEFT);
        return copyableField;
    }

    /// Creates a multi-line field that wraps its text.
    public static CopyableTextField multiLine(ObservableValue<String> text, String tooltipText) {
        var textArea = new TextArea();
        textArea.setWrapText(true);
        textArea.setPrefRowCount(3);
        textArea.setMinHeight(USE_PREF_SIZE);
        var copyableField = new CopyableTextField(textArea, text, tooltipText);
        copyableField.setAlignment(Pos.TOP_LEFT);
        return copyableField;
    }

    /// Puts text on the clipboard.
    public static void copyToClipboard(String text) {
        var content = new ClipboardContent();
        content.putString(text);
        Clipboard.getSystemClipboard().setContent(content);
    }
}
