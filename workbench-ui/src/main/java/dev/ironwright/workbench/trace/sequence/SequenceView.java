package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.invariants.report.diagram.PictureColours;
import dev.ironwright.invariants.report.diagram.SequenceDrawing;
import dev.ironwright.invariants.report.diagram.SequenceLayout;
import dev.ironwright.invariants.report.diagram.VisibleSequence;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.SharpCanvas;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.model.TraceSelection;

import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

import org.kordamp.ikonli.feather.Feather;

/// A scrollable, zoomable sequence diagram in which a click selects a step. The canvas covers
/// only the viewport, so its size does not depend on the trace's length.
public final class SequenceView extends Region {

    private final TraceSelection model;
    private final ObservableValue<Palette> palette;
    private final SharpCanvas canvas = new SharpCanvas();
    private final ScrollBar verticalScrollBar = scrollBar(Orientation.VERTICAL);
    private final ScrollBar horizontalScrollBar = scrollBar(Orientation.HORIZONTAL);
    private final Tooltip tip = new Tooltip();
    private Viewport viewport = Viewport.empty();
    private boolean contentChanged = true;
    private boolean selectionChanged;
    private boolean updatingScrollBars;

    public SequenceView(TraceSelection model, ObservableValue<Palette> palette) {
        this.model = model;
        this.palette = palette;
        getStyleClass().add("sequence");
        getChildren().addAll(canvas, verticalScrollBar, horizontalScrollBar);
        setMinSize(0, 0);
        tip.setWrapText(true);
        tip.setMaxWidth(520);
        canvas.setOnMousePressed(event -> onMousePressed(event));
        canvas.setOnMouseMoved(this::onMouseMoved);
        canvas.setOnMouseExited(_ -> Tooltip.uninstall(canvas, tip));
        setOnScroll(this::onScroll);
        verticalScrollBar
                .valueProperty()
                .subscribe(y -> setViewport(viewport.scrolledTo(viewport.x(), y.doubleValue())));
        horizontalScrollBar
                .valueProperty()
                .subscribe(x -> setViewport(viewport.scrolledTo(x.doubleValue(), viewport.y())));
        model.sequenceProperty().subscribe(_ -> invalidate());
        model.foldedProperty().subscribe(_ -> invalidate());
        model.failingProperty().subscribe(_ -> invalidate());
        model.hiddenHosts().addListener((SetChangeListener<String>) _ -> invalidate());
        model.selectedProperty()
                .subscribe(_ -> {
                    selectionChanged = true;
                    requestLayout();
                });
        model.divergenceProperty().subscribe(_ -> requestLayout());
        palette.subscribe(_ -> requestLayout());
    }

    private void zoomIn() {
        setViewport(scrolledToSelection(viewport.withZoom(viewport.zoom() * 1.2)));
    }

    private void zoomOut() {
        setViewport(scrolledToSelection(viewport.withZoom(viewport.zoom() / 1.2)));
    }

    private void fit() {
        setViewport(viewport.zoomedToFit());
    }

    /// Creates the buttons that hide hosts and change the zoom.
    public HBox buttons() {
        var buttons =
                new HBox(
                        new HostsMenu(model.sequenceProperty(), model.hiddenHosts()),
                        Buttons.icon(Feather.ZOOM_OUT, "Zoom out (Ctrl+wheel)", this::zoomOut),
                        Buttons.icon(Feather.ZOOM_IN, "Zoom in (Ctrl+wheel)", this::zoomIn),
                        Buttons.icon(Feather.MAXIMIZE, "Zoom to fit", this::fit));
        buttons.setAlignment(Pos.CENTER_LEFT);
        buttons.getStyleClass().add("head-icons");
        return buttons;
    }

    private static ScrollBar scrollBar(Orientation orientation) {
        var bar = new ScrollBar();
        bar.setOrientation(orientation);
        bar.setMin(0);
        bar.setUnitIncrement(48);
        return bar;
    }

    /// The hosts that are not drawn, by their names. They stay hidden when another trace is shown.
    public ObservableSet<String> hidden() {
        return model.hiddenHosts();
    }

    /// Schedules a new layout for the next frame, so that several property changes cause only
    /// one.
    private void invalidate() {
        contentChanged = true;
        requestLayout();
    }

    private VisibleSequence content() {
        return viewport.layout().content();
    }

    private Viewport scrolledToSelection(Viewport from) {
        return from.scrolledToRow(from.layout().content().near(model.selectedProperty().get()));
    }

    private void onMousePressed(MouseEvent event) {
        requestFocus();
        model.select(content().step(viewport.rowAt(canvas.y(event))));
    }

    private void onMouseMoved(MouseEvent event) {
        int index = content().step(viewport.rowAt(canvas.y(event)));
        if (index < 0 || index >= model.stepsProperty().get().size()) {
            Tooltip.uninstall(canvas, tip);
            return;
        }
        var step = model.stepsProperty().get().get(index);
        var details = step.detail().isEmpty() ? step.title() : step.title() + "\n" + step.detail();
        tip.setText(viewport.captionAt(canvas.x(event), canvas.y(event)).orElse(details));
        Tooltip.install(canvas, tip);
    }

    private void onScroll(ScrollEvent event) {
        if (event.isControlDown()) {
            setViewport(
                    viewport.withZoom(viewport.zoom() * (event.getDeltaY() > 0 ? 1.1 : 1 / 1.1)));
        } else {
            setViewport(
                    viewport.scrolledTo(
                            viewport.x() - event.getDeltaX() / viewport.zoom(),
                            viewport.y() - event.getDeltaY() / viewport.zoom()));
        }
        event.consume();
    }

    private void setViewport(Viewport next) {
        if (!updatingScrollBars) {
            updatingScrollBars = true; // Updating the scroll bars calls this method again.
            viewport = next;
            update(verticalScrollBar, next.maxY(), next.area().getHeight(), next.y());
            update(horizontalScrollBar, next.maxX(), next.area().getWidth(), next.x());
            updatingScrollBars = false;
            requestLayout();
        }
    }

    private static void update(ScrollBar bar, double maximum, double visibleSize, double value) {
        bar.setVisible(maximum > 0.5);
        bar.setMax(Math.max(0, maximum));
        bar.setVisibleAmount(maximum <= 0 ? 1 : maximum * visibleSize / (maximum + visibleSize));
        bar.setBlockIncrement(Math.max(48, visibleSize - 96));
        bar.setValue(value);
    }

    private void paint() {
        var graphics = canvas.graphics();
        graphics.clearRect(0, 0, getWidth(), getHeight());
        graphics.save();
        graphics.scale(viewport.zoom(), viewport.zoom());
        new SequenceDrawing(
                        viewport.layout(),
                        palette.getValue().isDark() ? PictureColours.DARK : PictureColours.LIGHT,
                        viewport.area(),
                        content().row(model.selectedProperty().get()),
                        divergence())
                .on(new CanvasPen(graphics));
        graphics.restore();
    }

    private int divergence() {
        int step = model.divergenceProperty().get();
        return step < 0 || step >= model.sequenceProperty().get().rows().size()
                ? -1
                : content().near(step);
    }

    @Override
    protected void layoutChildren() {
        if (contentChanged
                || selectionChanged
                || getWidth() != viewport.width()
                || getHeight() != viewport.height()) {
            var content = contentChanged ? CondensedSequence.of(model) : content();
            contentChanged = false;
            selectionChanged = false;
            setViewport(
                    scrolledToSelection(viewport.withContent(content, getWidth(), getHeight())));
        }
        canvas.setLogicalSize(getWidth(), getHeight());
        double header = SequenceLayout.HEADER * viewport.zoom();
        verticalScrollBar.resizeRelocate(
                getWidth() - Viewport.SCROLL_BAR_SIZE,
                header,
                Viewport.SCROLL_BAR_SIZE,
                getHeight() - header);
        horizontalScrollBar.resizeRelocate(
                0,
                getHeight() - Viewport.SCROLL_BAR_SIZE,
                getWidth() - Viewport.SCROLL_BAR_SIZE,
                Viewport.SCROLL_BAR_SIZE);
        paint();
    }
}
