package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.ZoomPane;
import dev.ironwright.workbench.picture.StateDrawingKind.StateDrawing;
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
    private final ZoomPane zoomPane = new ZoomPane(MIN_SCALE, MAX_SCALE);

    /// @param onExport exports a picture
    /// @param visibility true while the view is visible
    PictureView(
            PictureViewModel viewModel,
            ObservableValue<Palette> palette,
            Consumer<ExportableContent<?>> onExport,
            ObservableValue<Boolean> visibility) {
        this.palette = palette;
        getStyleClass().add("picture");
        setMinSize(0, 0);
        var saveButton =
                Buttons.iconButton(
                        Feather.SAVE,
                        "Save this picture…",
                        () ->
                                viewModel
                                        .selectedDrawingProperty()
                                        .get()
                                        .ifPresent(it -> onExport.accept(it.exportable())));
        saveButton.setId("save-picture");
        StackPane.setAlignment(saveButton, Pos.TOP_RIGHT);
        getChildren().setAll(zoomPane, saveButton);
        viewModel.selectedDrawingProperty().subscribe(this::showDrawing);
        palette.subscribe(_ -> showDrawing(viewModel.selectedDrawingProperty().get()));
        visibility.subscribe(viewModel::setVisible);
    }

    private void showDrawing(Optional<StateDrawing> drawing) {
        var pane = new Pane();
        pane.getStyleClass().add("picture-pane");
        drawing.map(it -> it.drawingForColours().apply(themeColours()))
                .ifPresent(it -> {
                    pane.setMinSize(it.width(), it.height());
                    pane.setMaxSize(it.width(), it.height());
                    it.draw(new JavaFxPen(pane));
                });
        zoomPane.replaceDrawing(pane);
    }

    private PictureColours themeColours() {
        return palette.getValue().isDark() ? PictureColours.DARK : PictureColours.LIGHT;
    }
}
