package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDrawing;
import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.diagrams.VisibleSequence;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.ZoomAwareCanvas;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.model.TraceSelection;

import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Optional;

/// A scrollable, zoomable sequence diagram in which a click selects a step. The canvas covers
/// only the viewport, so its size does not depend on the trace's length.
public final class SequenceDiagramView extends Region {

    private static final double KEY_SCROLL_DISTANCE = 60;
    private static final double DETAILS_HEIGHT = 17;

    private final TraceSelection traceSelection;
    private final ObservableValue<Palette> palette;
    private final ZoomAwareCanvas canvas = new ZoomAwareCanvas();
    private final ScrollBar verticalScrollBar = createScrollBar(Orientation.VERTICAL);
    private final ScrollBar horizontalScrollBar = createScrollBar(Orientation.HORIZONTAL);
    private final Tooltip tooltip = new Tooltip();
    private final Label detailsLabel = new Label();
    private List<?> paintedFrame = List.of();
    private Viewport viewport = Viewport.empty();
    private boolean contentChanged = true;
    private boolean selectionChanged;
    private Optional<SequenceLayout.Columns> columns = Optional.empty();

    /// The zoom that fits one diagram does not carry over to a diagram of other hosts.
    private boolean isZoomedToFit;

    private boolean updatingScrollBars;

    public SequenceDiagramView(TraceSelection traceSelection, ObservableValue<Palette> palette) {
        this.traceSelection = traceSelection;
        this.palette = palette;
        getStyleClass().add("sequence");
        getChildren().addAll(canvas, detailsLabel, verticalScrollBar, horizontalScrollBar);
        detailsLabel.getStyleClass().add("step-messages");
        detailsLabel.setManaged(false);
        Buttons.showHelpOnHover(detailsLabel);
        setMinSize(0, 0);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(520);
        canvas.setOnMousePressed(event -> onMousePressed(event));
        canvas.setOnMouseMoved(this::onMouseMoved);
        canvas.setOnMouseExited(_ -> Tooltip.uninstall(canvas, tooltip));
        setOnScroll(this::onScroll);
        verticalScrollBar
                .valueProperty()
                .subscribe(scrollY ->
                        setViewport(
                                viewport.scrolledTo(viewport.scrollX(), scrollY.doubleValue())));
        horizontalScrollBar
                .valueProperty()
                .subscribe(scrollX ->
                        setViewport(
                                viewport.scrolledTo(scrollX.doubleValue(), viewport.scrollY())));
        traceSelection.sequenceDiagramProperty().subscribe(_ -> invalidateContent());
        traceSelection
                .sequenceDiagramProperty()
                .map(SequenceDiagram::lanes)
                .subscribe((_, _) -> {
                    if (isZoomedToFit) {
                        resetZoom();
                    }
                });
        traceSelection.hiddenActions().subscribe(this::invalidateContent);
        traceSelection.collapsedRunsProperty().subscribe(_ -> invalidateContent());
        traceSelection.endsInFailureProperty().subscribe(_ -> invalidateContent());
        traceSelection
                .hiddenHosts()
                .addListener((SetChangeListener<String>) _ -> invalidateContent());
        traceSelection
                .selectedStateIndexProperty()
                .subscribe(_ -> {
                    selectionChanged = true;
                    requestLayout();
                });
        traceSelection.divergenceStepIndexProperty().subscribe(_ -> requestLayout());
        palette.subscribe(_ -> requestLayout());
    }

    private void zoomIn() {
        setViewport(scrolledToSelection(viewport.withZoom(viewport.zoomFactor() * 1.2)));
    }

    private void zoomOut() {
        setViewport(scrolledToSelection(viewport.withZoom(viewport.zoomFactor() / 1.2)));
    }

    private void zoomToFit() {
        isZoomedToFit = true;
        setViewport(scrolledToSelection(viewport.zoomedToFit()));
    }

    /// Places the lifelines at these positions while all hosts are shown, if there is room.
    public void alignWith(Optional<SequenceLayout.Columns> newColumns) {
        columns = newColumns;
        invalidateContent();
    }

    /// Shows or hides the line with the selected step, which a page's caption may replace.
    public void setShowsDetails(boolean showsDetails) {
        detailsLabel.setVisible(showsDetails);
        requestLayout();
    }

    /// Returns the distance of a lifeline from the left edge of this view.
    public double lifelineX(int laneIndex) {
        return (viewport.layout().lifelineX(laneIndex) - viewport.scrollX()) * zoomFactor();
    }

    /// Returns the rows whose titles are in view.
    public List<SequenceLayout.RowLayout> visibleRows() {
        var area = viewport.visibleArea();
        return viewport.layout().rowLayouts().stream()
                .filter(row -> area.contains(row.titleBounds()))
                .toList();
    }

    private Optional<SequenceLayout.Columns> columnsFor(VisibleSequence visible) {
        var allLanes = traceSelection.sequenceDiagramProperty().get().lanes();
        return columns.filter(_ -> visible.sequence().lanes().equals(allLanes));
    }

    public double zoomFactor() {
        return viewport.zoomFactor();
    }

    /// Returns to the normal size.
    public void resetZoom() {
        isZoomedToFit = false;
        setViewport(scrolledToSelection(viewport.withZoom(1)));
    }

    /// Creates the buttons that hide hosts and change the zoom.
    public HBox createToolButtons() {
        var fitButton = Buttons.iconButton(Feather.MAXIMIZE, "Zoom to fit", this::zoomToFit);
        fitButton.setId("zoom-to-fit");
        var buttons =
                new HBox(
                        new HostVisibilityMenu(
                                traceSelection.sequenceDiagramProperty(),
                                traceSelection.hiddenHosts(),
                                traceSelection.hiddenActions()),
                        Buttons.iconButton(
                                Feather.ZOOM_OUT,
                                "Zoom out (" + Shortcut.withModifier("wheel") + ")",
                                this::zoomOut),
                        Buttons.iconButton(
                                Feather.ZOOM_IN,
                                "Zoom in (" + Shortcut.withModifier("wheel") + ")",
                                this::zoomIn),
                        fitButton);
        buttons.setAlignment(Pos.CENTER_LEFT);
        buttons.getStyleClass().add("head-icons");
        return buttons;
    }

    private static ScrollBar createScrollBar(Orientation orientation) {
        var scrollBar = new ScrollBar();
        scrollBar.setOrientation(orientation);
        scrollBar.setMin(0);
        scrollBar.setUnitIncrement(48);
        return scrollBar;
    }

    /// The hosts that are not drawn, by their names. They stay hidden when another trace is shown.
    public ObservableSet<String> hiddenHosts() {
        return traceSelection.hiddenHosts();
    }

    /// Schedules a new layout for the next frame, so that several property changes cause only
    /// one.
    private void invalidateContent() {
        contentChanged = true;
        requestLayout();
    }

    private VisibleSequence visibleSequence() {
        return viewport.layout().visibleSequence();
    }

    private Viewport scrolledToSelection(Viewport baseViewport) {
        return baseViewport.scrolledToStep(
                baseViewport
                        .layout()
                        .visibleSequence()
                        .nearestRowOfStep(traceSelection.selectedStateIndexProperty().get()));
    }

    private void onMousePressed(MouseEvent event) {
        requestFocus();
        traceSelection.selectState(stepAt(event));
    }

    private void onMouseMoved(MouseEvent event) {
        int stepIndex = stepAt(event);
        if (stepIndex < 0 || stepIndex >= traceSelection.stepRowsProperty().get().size()) {
            Tooltip.uninstall(canvas, tooltip);
            return;
        }
        var stepRow = traceSelection.stepRowsProperty().get().get(stepIndex);
        var stepDescription =
                stepRow.messageDetail().isEmpty()
                        ? stepRow.title()
                        : stepRow.title() + "\n" + stepRow.messageDetail();
        tooltip.setText(
                viewport.captionAt(canvas.logicalX(event), canvas.logicalY(event))
                        .orElse(stepDescription));
        Tooltip.install(canvas, tooltip);
    }

    /// Makes the diagram a tab stop that the arrow keys scroll, for pages on which they do not
    /// select steps.
    public void enableKeyboardScrolling() {
        setFocusTraversable(true);
        setAccessibleText("Sequence diagram");
        setOnKeyPressed(event -> {
            if (event.getCode().isArrowKey() && !event.isAltDown() && !event.isShortcutDown()) {
                var key = event.getCode();
                var scrollBar =
                        key == KeyCode.UP || key == KeyCode.DOWN
                                ? verticalScrollBar
                                : horizontalScrollBar;
                int direction = key == KeyCode.UP || key == KeyCode.LEFT ? -1 : 1;
                scrollBar.setValue(
                        Math.clamp(
                                scrollBar.getValue() + direction * KEY_SCROLL_DISTANCE,
                                0,
                                Math.max(0, scrollBar.getMax())));
                event.consume();
            }
        });
    }

    private void onScroll(ScrollEvent event) {
        if (event.isShortcutDown()) {
            setViewport(
                    viewport.withZoom(
                            viewport.zoomFactor() * (event.getDeltaY() > 0 ? 1.1 : 1 / 1.1)));
        } else {
            setViewport(
                    viewport.scrolledTo(
                            viewport.scrollX() - event.getDeltaX() / viewport.zoomFactor(),
                            viewport.scrollY() - event.getDeltaY() / viewport.zoomFactor()));
        }
        event.consume();
    }

    private void setViewport(Viewport newViewport) {
        if (!updatingScrollBars) {
            updatingScrollBars = true; // Updating the scroll bars calls this method again.
            viewport = newViewport;
            updateScrollBar(
                    verticalScrollBar,
                    newViewport.maxScrollY(),
                    newViewport.visibleArea().getHeight(),
                    newViewport.scrollY());
            updateScrollBar(
                    horizontalScrollBar,
                    newViewport.maxScrollX(),
                    newViewport.visibleArea().getWidth(),
                    newViewport.scrollX());
            updatingScrollBars = false;
            requestLayout();
        }
    }

    private static void updateScrollBar(
            ScrollBar scrollBar, double maxScroll, double visibleSize, double scrollPosition) {
        scrollBar.setVisible(maxScroll > 0.5);
        scrollBar.setMax(Math.max(0, maxScroll));
        scrollBar.setVisibleAmount(
                maxScroll <= 0 ? 1 : maxScroll * visibleSize / (maxScroll + visibleSize));
        scrollBar.setBlockIncrement(Math.max(48, visibleSize - 96));
        scrollBar.setValue(scrollPosition);
    }

    /// Paints the canvas, unless it already shows this drawing. A layout pass of any ancestor
    /// reaches this view, and software rendering makes each repaint expensive.
    private void paint() {
        var drawing =
                new SequenceDrawing(
                        viewport.layout(),
                        palette.getValue().isDark() ? PictureColours.DARK : PictureColours.LIGHT,
                        viewport.visibleArea(),
                        selectedStep(),
                        divergenceRow());
        var frame = List.of(drawing, canvas.getWidth(), canvas.getHeight());
        if (frame.equals(paintedFrame)) {
            return;
        }
        paintedFrame = frame;
        var graphics = canvas.graphics();
        graphics.clearRect(0, 0, getWidth(), getHeight());
        graphics.save();
        graphics.scale(viewport.zoomFactor(), viewport.zoomFactor());
        drawing.draw(new CanvasPen(graphics));
        graphics.restore();
    }

    private int selectedStep() {
        return visibleSequence().rowOfStep(traceSelection.selectedStateIndexProperty().get());
    }

    private int stepAt(MouseEvent event) {
        return visibleSequence()
                .stepOfRow(viewport.stepAt(canvas.logicalX(event), canvas.logicalY(event)));
    }

    /// Shows the selected step in full, on a line of fixed height, so that selecting moves nothing.
    private void showDetails() {
        var text =
                viewport.layout()
                        .titleOf(selectedStep())
                        .filter(it -> it.row().index() > 0 || !it.details().get().isEmpty())
                        .map(it -> (it.row().title() + " " + it.details().get()).strip())
                        .orElse("");
        detailsLabel.setText(text);
        detailsLabel.setAccessibleHelp(text.isEmpty() ? null : text);
    }

    private int divergenceRow() {
        int divergenceStep = traceSelection.divergenceStepIndexProperty().get();
        return divergenceStep < 0
                        || divergenceStep
                                >= traceSelection.sequenceDiagramProperty().get().rows().size()
                ? -1
                : visibleSequence().nearestRowOfStep(divergenceStep);
    }

    @Override
    protected void layoutChildren() {
        double height = Math.max(0, getHeight() - (detailsLabel.isVisible() ? DETAILS_HEIGHT : 0));
        if (contentChanged
                || selectionChanged
                || getWidth() != viewport.paneWidth()
                || height != viewport.paneHeight()) {
            var visible = contentChanged ? CondensedSequence.of(traceSelection) : visibleSequence();
            contentChanged = false;
            selectionChanged = false;
            setViewport(
                    scrolledToSelection(
                            viewport.withContent(
                                    visible, getWidth(), height, columnsFor(visible))));
            showDetails();
        }

        canvas.setLogicalSize(getWidth(), height);
        detailsLabel.resizeRelocate(0, height, getWidth(), DETAILS_HEIGHT);
        double headerHeight = SequenceLayout.HEADER_HEIGHT * viewport.zoomFactor();
        double barSize = Viewport.SCROLL_BAR_SIZE;
        verticalScrollBar.resizeRelocate(
                getWidth() - barSize, headerHeight, barSize, height - headerHeight);
        horizontalScrollBar.resizeRelocate(0, height - barSize, getWidth() - barSize, barSize);
        paint();
    }
}
