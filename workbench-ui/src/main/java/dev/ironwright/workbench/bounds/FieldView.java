package dev.ironwright.workbench.bounds;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Locale;

/// The form row for one model bound: a label, an input control and a validation message.
final class FieldView extends VBox {

    private static final double INPUT_WIDTH = 132;

    FieldView(BoundField field) {
        getStyleClass().add("form-field");
        var name = new Label(toLabel(field.name()));
        name.setTooltip(Buttons.tooltip(tooltipText(field)));
        name.setMaxWidth(Double.MAX_VALUE);
        name.setMinWidth(90);
        HBox.setHgrow(name, Priority.ALWAYS);
        var input = input(field);
        name.setLabelFor(input.lookup("#bound-" + field.name()));
        var line = new HBox(8, name, input);
        line.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(line, problemLabel(field.problem()));
        if (!field.hint().isEmpty()) {
            var hint = new Label(field.hint().replace("..", " to "));
            hint.getStyleClass().add("form-hint");
            getChildren().add(1, hint);
            field.problem().subscribe(text -> Panes.show(hint, text.isEmpty()));
        }
    }

    /// Creates a label for a validation error, which is hidden while there is none.
    static Label problemLabel(ObservableValue<String> problem) {
        var label = new Label();
        label.getStyleClass().add("form-problem");
        label.setWrapText(true);
        label.textProperty().bind(problem);
        problem.subscribe(text -> Panes.show(label, !text.isEmpty()));
        return label;
    }

    private static String tooltipText(BoundField field) {
        var defaultOption = "--set %s=%s".formatted(field.name(), field.bound().initial());
        return field.doc().isEmpty() ? defaultOption : field.doc() + "\n" + defaultOption;
    }

    /// Converts a camel-case name such as `resourceManagers` to `Resource managers`.
    private static String toLabel(String name) {
        var spacedName = name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ");
        return Character.toUpperCase(spacedName.charAt(0))
                + spacedName.substring(1).toLowerCase(Locale.ROOT);
    }

    private static Node input(BoundField field) {
        return switch (field.kind()) {
            case CHECK -> checkBox(field);
            case CHOICE -> comboBox(field);
            case NUMBER -> numberSpinner(field);
            case TEXT -> textField(field);
        };
    }

    private static Node checkBox(BoundField field) {
        var box = new CheckBox();
        box.setSelected(field.textProperty().get().equals("true"));
        box.selectedProperty()
                .subscribe(selected -> field.textProperty().set(String.valueOf(selected)));
        field.textProperty().subscribe(text -> box.setSelected(text.equals("true")));
        box.setId("bound-" + field.name());
        return box;
    }

    private static Node comboBox(BoundField field) {
        var box = new ComboBox<String>();
        box.getItems().setAll(field.choices());
        box.setPrefWidth(INPUT_WIDTH);
        box.valueProperty().bindBidirectional(field.textProperty());
        box.setId("bound-" + field.name());
        return box;
    }

    /// Creates a number field with buttons that decrease and increase its value.
    private static Node numberSpinner(BoundField field) {
        var input = textField(field);
        input.setAlignment(Pos.CENTER_RIGHT);
        input.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN) {
                field.increment(event.getCode() == KeyCode.UP ? 1 : -1);
                event.consume();
            }
        });
        input.setPrefWidth(INPUT_WIDTH - 56);
        var decrease = Buttons.icon(Feather.MINUS, "Decrease (Down)", () -> field.increment(-1));
        var increase = Buttons.icon(Feather.PLUS, "Increase (Up)", () -> field.increment(1));
        decrease.setFocusTraversable(false);
        increase.setFocusTraversable(false);
        var line = new HBox(decrease, input, increase);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add("stepping");
        return line;
    }

    private static TextField textField(BoundField field) {
        var input = new TextField();
        input.setPrefWidth(INPUT_WIDTH);
        input.textProperty().bindBidirectional(field.textProperty());
        input.setId("bound-" + field.name());
        field.problem()
                .subscribe(text ->
                        input.pseudoClassStateChanged(Styles.STATE_DANGER, !text.isEmpty()));
        return input;
    }
}
