package dev.ironwright.workbench.trace.sequence;

import dev.ironwright.diagrams.LogTableDrawing;
import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.diagrams.StripDrawing;
import dev.ironwright.diagrams.picture.LogTable;
import dev.ironwright.diagrams.picture.Strip;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.picture.StripViewModel;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

import java.util.function.IntConsumer;

/// The strip of an execution, which is also its slider, with the table of logs on its right.
public final class StripView extends Region {
    private static final double MAX_LOG_FRACTION = 0.36;
    private static final double ENLARGED_SCALE = 1.25;

    private final StripViewModel viewModel;
    private final ObservableValue<Palette> palette;
    private final IntConsumer onSelect;
    private final Canvas canvas = new Canvas();
    private final Tooltip tooltip = Buttons.createTooltip("");
    private StripDrawing drawing = new StripDrawing(Strip.EMPTY, 0, PictureColours.LIGHT);

    /// The drawing when the mouse was pressed. A presentation shortens the strip during a drag.
    private StripDrawing pressedDrawing = drawing;

    private double scale = 1;

    /// The state that was selected last, which the view model shows only after a delay.
    private int requestedIndex;

    /// @param onSelect selects the state with an index
    public StripView(
            StripViewModel viewModel, ObservableValue<Palette> palette, IntConsumer onSelect) {
        this.viewModel = viewModel;
        this.palette = palette;
        this.onSelect = onSelect;
        getStyleClass().add("strip");
        canvas.setManaged(false);
        getChildren().add(canvas);
        setMinSize(0, USE_PREF_SIZE);
        setPrefWidth(0);
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.SLIDER);
        setAccessibleHelp(
                "Left and Right select a state. With Shift, they jump to the nearest change of a"
                        + " role, view or fault.");
        Tooltip.install(this, tooltip);
        setOnMouseMoved(this::describePointer);
        setOnMousePressed(event -> {
            requestFocus();
            pressedDrawing = drawing;
            if (event.getX() / scale < drawing.width()) {
                select(drawing.stateAt(event.getX() / scale));
            }
        });
        setOnMouseDragged(event -> {
            int stateIndex = pressedDrawing.stateAt(event.getX() / scale);
            if (stateIndex != requestedIndex) {
                select(stateIndex);
            }
        });
        setOnKeyPressed(this::handleKey);
        viewModel.contentProperty().subscribe(this::showContent);
        palette.subscribe((_, _) -> draw());
        widthProperty().subscribe(this::draw);
        focusVisibleProperty().subscribe((_, _) -> draw());
        showContent();
    }

    /// Enlarges the strip for a projector, or restores its size.
    public void setEnlarged(boolean isEnlarged) {
        scale = isEnlarged ? ENLARGED_SCALE : 1;
        draw();
    }

    /// Returns what is drawn, without the logs and the cursor.
    public StripDrawing drawing() {
        return drawing;
    }

    private StripViewModel.Content content() {
        return viewModel.contentProperty().get();
    }

    private void showContent() {
        var content = content();
        var logs = content.logs();
        requestedIndex = content.stateIndex();
        Panes.setShown(this, !content.strip().isBlank() || !logs.logs().isEmpty());
        var text = new StringBuilder(content.strip().describe(requestedIndex));
        logs.logs().keySet().forEach(it -> text.append(". " + it + " " + logs.describe(it)));
        setAccessibleText(text.toString());
        notifyAccessibleAttributeChanged(AccessibleAttribute.VALUE);
        draw();
    }

    private void draw() {
        var content = content();
        var theme = palette.getValue();
        var colours = theme.isDark() ? PictureColours.DARK : PictureColours.LIGHT;
        double width = getWidth() / scale;
        var logs = logDrawing(content.logs(), colours);
        // Logs mostly grow, so room for the last ones keeps the strip still while it is dragged.
        double logWidth =
                Math.max(
                        logs.width(), logDrawing(content.logsByState().getLast(), colours).width());
        drawing = new StripDrawing(content.strip(), width - logWidth, colours);
        setPrefHeight(Math.ceil(drawing.height() * scale));
        canvas.setWidth(getWidth());
        canvas.setHeight(getPrefHeight());
        var graphics = canvas.getGraphicsContext2D();
        graphics.setFill(theme.backgroundColour());
        graphics.fillRect(0, 0, canvas.getWidth(), canvas.getHeight());
        graphics.save();
        graphics.scale(scale, scale);
        drawing.draw(new CanvasPen(graphics));
        int index = content.stateIndex();
        double x = Math.floor((drawing.leftOf(index) + drawing.leftOf(index + 1)) / 2);
        graphics.setFill(isFocusVisible() ? theme.accentColour() : theme.textColour());
        graphics.fillRect(x - 1, 0, 2, drawing.height());
        graphics.fillPolygon(new double[] {x - 5, x + 5, x}, new double[] {0, 0, 6}, 3);
        graphics.translate(Math.floor(drawing.width()), 0);
        logs.draw(new CanvasPen(graphics));
        graphics.restore();
    }

    private LogTableDrawing logDrawing(LogTable logs, PictureColours colours) {
        double maxWidth = MAX_LOG_FRACTION * getWidth() / scale;
        return new LogTableDrawing(logs, content().strip(), maxWidth, colours);
    }

    private void describePointer(MouseEvent event) {
        var lanes = content().strip().lanes();
        if (lanes.isEmpty()) {
            return;
        }
        var lane = lanes.get(drawing.laneAt(event.getY() / scale));
        int stateIndex = drawing.stateAt(event.getX() / scale);
        tooltip.setText(
                event.getX() / scale < drawing.width()
                        ? "State "
                                + TraceTree.displayNumber(stateIndex)
                                + ", "
                                + lane.describe(stateIndex)
                        : lane.host() + " " + content().logs().describe(lane.host()));
    }

    /// The page itself handles the arrow keys without Shift, Home and End.
    private void handleKey(KeyEvent event) {
        boolean isLater = event.getCode() == KeyCode.RIGHT;
        if (event.isShiftDown() && (isLater || event.getCode() == KeyCode.LEFT)) {
            select(content().strip().nearestChange(requestedIndex, isLater));
            event.consume();
        }
    }

    private void select(int stateIndex) {
        requestedIndex = Math.clamp(stateIndex, 0, content().logsByState().size() - 1);
        onSelect.accept(requestedIndex);
    }

    @Override
    public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case MIN_VALUE -> 1.0;
            case MAX_VALUE -> (double) content().strip().stateCount();
            case VALUE -> (double) TraceTree.displayNumber(content().stateIndex());
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }

    @Override
    public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
        switch (action) {
            case INCREMENT -> select(requestedIndex + 1);
            case DECREMENT -> select(requestedIndex - 1);
            default -> super.executeAccessibleAction(action, parameters);
        }
    }
}
