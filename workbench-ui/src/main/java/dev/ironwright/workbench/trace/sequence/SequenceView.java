package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.SharpCanvas;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.model.TraceSelection;

import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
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

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A scrollable, zoomable sequence diagram in which a click selects a step. The canvas covers
/// only the viewport, so its size does not depend on the trace's length.
public final class SequenceView extends Region {

    private final TraceSelection model;
    private final ObservableValue<Palette> palette;
    private final SharpCanvas canvas = new SharpCanvas();
    private final ScrollBar vertical = bar(Orientation.VERTICAL);
    private final ScrollBar horizontal = bar(Orientation.HORIZONTAL);
    private final Tooltip tip = new Tooltip();
    private final ObservableSet<String> hidden = FXCollections.observableSet(new TreeSet<>());
    private CondensedSequence condensed = CondensedSequence.of(Sequence.EMPTY, Set.of(), List.of());
    private Geometry geometry = Geometry.empty();
    private boolean moving;

    public SequenceView(TraceSelection model, ObservableValue<Palette> palette) {
        this.model = model;
        this.palette = palette;
        getStyleClass().add("sequence");
        getChildren().addAll(canvas, vertical, horizontal);
        setMinSize(0, 0);
        tip.setWrapText(true);
        tip.setMaxWidth(520);
        canvas.setOnMousePressed(event -> press(event));
        canvas.setOnMouseMoved(this::hover);
        canvas.setOnMouseExited(_ -> Tooltip.uninstall(canvas, tip));
        setOnScroll(this::scroll);
        vertical.valueProperty()
                .subscribe(y -> move(geometry.scrolled(geometry.scrollX(), y.doubleValue())));
        horizontal
                .valueProperty()
                .subscribe(x -> move(geometry.scrolled(x.doubleValue(), geometry.scrollY())));
        model.sequenceProperty().subscribe(_ -> show());
        model.foldedProperty().subscribe(_ -> show());
        hidden.addListener((SetChangeListener<String>) _ -> show());
        model.selectedProperty().subscribe(_ -> move(revealing(geometry)));
        model.failingProperty().subscribe(_ -> requestLayout());
        model.divergenceProperty().subscribe(_ -> requestLayout());
        palette.subscribe(_ -> requestLayout());
    }

    private void zoomIn() {
        move(revealing(geometry.zoomed(geometry.zoom() * 1.2)));
    }

    private void zoomOut() {
        move(revealing(geometry.zoomed(geometry.zoom() / 1.2)));
    }

    private void fit() {
        move(geometry.fitted());
    }

    /// Buttons that choose its hosts and its size, for the head above it.
    public HBox buttons() {
        var buttons =
                new HBox(
                        new HostsMenu(model.sequenceProperty(), hidden),
                        Buttons.icon(Feather.ZOOM_OUT, "Zoom out (Ctrl+wheel)", this::zoomOut),
                        Buttons.icon(Feather.ZOOM_IN, "Zoom in (Ctrl+wheel)", this::zoomIn),
                        Buttons.icon(Feather.MAXIMIZE, "Zoom to fit", this::fit));
        buttons.setAlignment(Pos.CENTER_LEFT);
        buttons.getStyleClass().add("head-icons");
        return buttons;
    }

    private static ScrollBar bar(Orientation orientation) {
        var bar = new ScrollBar();
        bar.setOrientation(orientation);
        bar.setMin(0);
        bar.setUnitIncrement(48);
        return bar;
    }

    /// The hosts that are not drawn, by their names. They stay hidden when another trace is shown.
    public ObservableSet<String> hidden() {
        return hidden;
    }

    private void show() {
        condensed =
                CondensedSequence.of(
                        model.sequenceProperty().get(), hidden, model.foldedProperty().get());
        var sequence = condensed.sequence();
        geometry = geometry.of(sequence.lanes().size(), sequence.rows().size());
        move(revealing(geometry));
    }

    /// The selected step is in sight.
    private Geometry revealing(Geometry from) {
        int row = condensed.near(model.selectedProperty().get());
        var rows = condensed.sequence().rows();
        return from.revealing(row, row < rows.size() ? rows.get(row).lane() : -1);
    }

    private void press(MouseEvent event) {
        requestFocus();
        model.select(condensed.step(geometry.rowAt(canvas.y(event))));
    }

    private void hover(MouseEvent event) {
        int row = condensed.step(geometry.rowAt(canvas.y(event)));
        if (row < 0 || row >= model.stepsProperty().get().size()) {
            Tooltip.uninstall(canvas, tip);
            return;
        }
        var step = model.stepsProperty().get().get(row);
        tip.setText(step.detail().isEmpty() ? step.title() : step.title() + "\n" + step.detail());
        Tooltip.install(canvas, tip);
    }

    private void scroll(ScrollEvent event) {
        if (event.isControlDown()) {
            move(geometry.zoomed(geometry.zoom() * (event.getDeltaY() > 0 ? 1.1 : 1 / 1.1)));
        } else {
            move(
                    geometry.scrolled(
                            geometry.scrollX() - event.getDeltaX(),
                            geometry.scrollY() - event.getDeltaY()));
        }
        event.consume();
    }

    private void move(Geometry next) {
        if (!moving) {
            moving = true; // the bars answer
            geometry = next;
            update(vertical, next.mostY(), next.height(), next.scrollY());
            update(horizontal, next.mostX(), next.width(), next.scrollX());
            moving = false;
            requestLayout();
        }
    }

    private static void update(ScrollBar bar, double most, double room, double value) {
        bar.setVisible(most > 0.5);
        bar.setMax(Math.max(0, most));
        bar.setVisibleAmount(most <= 0 ? 1 : most * room / (most + room));
        bar.setBlockIncrement(Math.max(48, room - 96));
        bar.setValue(value);
    }

    /// Once for each time that the window is drawn, whatever has changed since.
    private void paint() {
        new SequencePainter(
                        canvas.brush(),
                        palette.getValue(),
                        geometry,
                        condensed,
                        condensed.row(model.selectedProperty().get()),
                        model.failingProperty().get() && endsAlike())
                .paint(divergence());
    }

    private int divergence() {
        int step = model.divergenceProperty().get();
        return step < 0 || step >= model.sequenceProperty().get().rows().size()
                ? -1
                : condensed.near(step);
    }

    /// False while the host of the last step is hidden.
    private boolean endsAlike() {
        return condensed.row(model.sequenceProperty().get().rows().size() - 1) >= 0;
    }

    @Override
    protected void layoutChildren() {
        if (getWidth() != geometry.width() || getHeight() != geometry.height()) {
            move(revealing(geometry.sized(getWidth(), getHeight())));
        }
        canvas.fill(getWidth(), getHeight());
        vertical.resizeRelocate(
                getWidth() - Geometry.BAR,
                Geometry.HEAD,
                Geometry.BAR,
                getHeight() - Geometry.HEAD);
        horizontal.resizeRelocate(
                0, getHeight() - Geometry.BAR, getWidth() - Geometry.BAR, Geometry.BAR);
        paint();
    }
}
