package dev.ironwright.workbench.picture;

import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.invariants.report.diagram.PictureColours;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.ZoomPane;
import dev.ironwright.workbench.picture.StateDrawings.StateDrawing;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;

import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;
import java.util.function.Consumer;

/// Displays a zoomable drawing of the selected state, with an export button.
final class PictureView extends StackPane {

    private static final double MAX_SCALE = 2.5;
    private static final double MIN_SCALE = 0.5;

    private final ObservableValue<Palette> palette;
    private final ZoomPane zoom = new ZoomPane(MIN_SCALE, MAX_SCALE);

    /// @param save exports a picture
    /// @param visible true while the view is visible
    PictureView(
            PictureViewModel model,
            ObservableValue<Palette> palette,
            Consumer<Exported<?>> save,
            ObservableValue<Boolean> visible) {
        this.palette = palette;
        getStyleClass().add("picture");
        setMinSize(0, 0);
        var saveButton =
                Buttons.icon(
                        Feather.SAVE,
                        "Save this picture…",
                        () ->
                                model.selectedDrawingProperty()
                                        .get()
                                        .ifPresent(it -> save.accept(it.exported())));
        saveButton.setId("save-picture");
        StackPane.setAlignment(saveButton, Pos.TOP_RIGHT);
        getChildren().setAll(zoom, saveButton);
        model.selectedDrawingProperty().subscribe(this::show);
        palette.subscribe(_ -> show(model.selectedDrawingProperty().get()));
        visible.subscribe(model::setVisible);
    }

    private void show(Optional<StateDrawing> drawing) {
        var pane = new Pane();
        pane.getStyleClass().add("picture-pane");
        drawing.map(it -> it.drawing().apply(colours()))
                .ifPresent(it -> {
                    pane.setMinSize(it.width(), it.height());
                    pane.setMaxSize(it.width(), it.height());
                    it.on(new JavaFxPen(pane));
                });
        zoom.replace(pane);
    }

    private PictureColours colours() {
        return palette.getValue().isDark() ? PictureColours.DARK : PictureColours.LIGHT;
    }
}
