package dev.ironwright.workbench.bounds;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The search form: bounds, claims, options, the Run button and the equivalent command line.
public final class BoundsView extends VBox {

    private final VBox fields = new VBox();

    /// @param disabledReason why Run is disabled, or an empty string
    public BoundsView(FormViewModel model, ObservableValue<String> disabledReason, Button run) {
        getStyleClass().add("bounds");
        var placeholder =
                new EmptyPane(
                        Feather.SLIDERS,
                        "No bounds yet",
                        "Open a model that compiles to set its bounds, such as the"
                                + " number of hosts.");
        var scroll = new ScrollPane();
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("form-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox.setVgrow(placeholder, Priority.ALWAYS);
        fields.getStyleClass().add("form-fields");
        model.bounds().fieldsProperty().subscribe(this::showFields);
        model.bounds()
                .hasModelProperty()
                .subscribe(visible -> {
                    if (visible && scroll.getContent() == null) {
                        scroll.setContent(form(model));
                    }
                    Panes.show(scroll, visible);
                    Panes.show(placeholder, !visible);
                });
        Panes.addWhenShown(
                this,
                header(model),
                scroll,
                placeholder,
                footer(model.command(), disabledReason, run));
    }

    private VBox form(FormViewModel model) {
        var form =
                new VBox(
                        fields,
                        new ClaimSelectionView(model.claims()),
                        new OptionsView(model.options()));
        form.getStyleClass().add("form");
        return form;
    }

    private static HBox header(FormViewModel model) {
        var reset =
                Buttons.icon(
                        Feather.ROTATE_CCW,
                        "Reset bounds, claims and options to their defaults",
                        model::reset);
        var header = new HBox(Panes.heading("Bounds"), Panes.spacer(), reset);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private static VBox footer(
            ObservableValue<String> command, ObservableValue<String> disabledReason, Button run) {
        run.setMaxWidth(Double.MAX_VALUE);
        run.getStyleClass().add("run-wide");
        var reasonLabel = new Label();
        reasonLabel.setWrapText(true);
        reasonLabel.setMinHeight(USE_PREF_SIZE);
        reasonLabel.getStyleClass().add("hindrance");
        reasonLabel.textProperty().bind(disabledReason);
        disabledReason.subscribe(text -> Panes.show(reasonLabel, !text.isEmpty()));
        var commandBox = new VBox(4, Panes.heading("Equivalent command"));
        commandBox
                .getChildren()
                .add(
                        CopyField.block(
                                command,
                                "Runs the same check in a terminal, from the project folder."));
        command.subscribe(text -> Panes.show(commandBox, !text.isEmpty()));
        var footer = new VBox();
        Panes.addWhenShown(footer, reasonLabel, run, commandBox);
        footer.getStyleClass().add("form-foot");
        return footer;
    }

    private void showFields(List<BoundField> boundFields) {
        Panes.show(fields, !boundFields.isEmpty());
        fields.getChildren().setAll(boundFields.stream().map(FieldView::new).toList());
    }
}
