package dev.ironwright.workbench.theme;

import javafx.application.Application;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.Parent;

import java.util.List;

/// Holds the current theme and zoom level, and applies the style sheets.
public final class Appearance {
    static final List<String> STYLE_SHEETS =
            List.of(
                    "workbench.css",
                    "code.css",
                    "search.css",
                    "trace.css",
                    "explore.css",
                    "lecture.css",
                    "claims.css",
                    "machine.css");

    private static final double MIN_ZOOM_FACTOR = 0.7;
    private static final double MAX_ZOOM_FACTOR = 3;
    private static final double ZOOM_STEP = 1.15;

    private final ReadOnlyObjectWrapper<Theme> theme;
    private final ObservableValue<Palette> palette;
    private final ReadOnlyDoubleWrapper zoomFactor = new ReadOnlyDoubleWrapper(1);

    public Appearance(Theme initialTheme) {
        theme = new ReadOnlyObjectWrapper<>(initialTheme);
        palette = theme.map(Theme::palette);
        // Set this before any control is created, or JavaFX loads its default sheet too.
        theme.subscribe(currentTheme ->
                Application.setUserAgentStylesheet(currentTheme.userAgentStylesheet()));
    }

    public ReadOnlyObjectProperty<Theme> themeProperty() {
        return theme.getReadOnlyProperty();
    }

    /// The colours for drawings; changes with the theme.
    public ObservableValue<Palette> palette() {
        return palette;
    }

    /// The zoom factor; 1 is the normal size.
    public ReadOnlyDoubleProperty zoomFactorProperty() {
        return zoomFactor.getReadOnlyProperty();
    }

    /// Sets the zoom factor, rounded and clamped to the supported range.
    public void setZoomFactor(double requestedZoom) {
        if (Double.isFinite(requestedZoom)) {
            zoomFactor.set(
                    Math.clamp(
                            Math.round(requestedZoom * 20) / 20.0,
                            MIN_ZOOM_FACTOR,
                            MAX_ZOOM_FACTOR));
        }
    }

    public void zoomIn() {
        setZoomFactor(zoomFactor.get() * ZOOM_STEP);
    }

    public void zoomOut() {
        setZoomFactor(zoomFactor.get() / ZOOM_STEP);
    }

    public void toggleTheme() {
        theme.set(theme.get().opposite());
    }

    /// Styles this root now and whenever the theme changes.
    public void applyStyleSheets(Parent root) {
        var urls =
                STYLE_SHEETS.stream()
                        .map(name -> Appearance.class.getResource(name).toExternalForm())
                        .toList();
        // Add the sheet to the scene: on a parent, JavaFX would repeat the lookup per node.
        root.sceneProperty()
                .subscribe(scene -> {
                    if (scene != null) {
                        scene.getStylesheets().setAll(urls);
                    }
                });
        theme.subscribe(currentTheme -> {
            root.getStyleClass().removeAll(Theme.LIGHT.settingsName(), Theme.DARK.settingsName());
            root.getStyleClass().add(currentTheme.settingsName());
        });
    }
}
