package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.picture.OverviewTable;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.overview.SuspectWording;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ShapeNodeFactory;
import dev.ironwright.workbench.controls.StatusLabels;
import dev.ironwright.workbench.controls.ZoomPane;

import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the rows of an overview. Folded steps get their nodes only when they are shown.
final class OverviewGrid extends ScrollPane {

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final double MIN_COLUMN_WIDTH = 72;

    private final IntConsumer onSelect;
    private final VBox content = new VBox();
    private final HBox header = new HBox();
    private final List<SectionView> sections = new ArrayList<>();

    /// The scrolled distance and the visible width, which keep the titles of the rows in view.
    private final DoubleProperty scrollX = new SimpleDoubleProperty();

    private final DoubleProperty titleWidth = new SimpleDoubleProperty();
    private int selectedIndex;

    OverviewGrid(IntConsumer onSelect) {
        this.onSelect = onSelect;
        getStyleClass().add("overview-grid");
        header.getStyleClass().addAll("overview-cells", "overview-header");
        header.setViewOrder(-1);
        setContent(content);
        setFitToWidth(true);
        content.setPrefWidth(MIN_COLUMN_WIDTH);
        setPrefSize(0, 0);
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        setAccessibleHelp(
                "Overview. The arrow keys select a step, and Enter expands folded steps.");
        Stream.of(
                        vvalueProperty(),
                        hvalueProperty(),
                        viewportBoundsProperty(),
                        content.layoutBoundsProperty())
                .forEach(it -> it.subscribe(this::pinLabels));
        heightProperty().subscribe((_, _) -> revealSelection());
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    }

    void clear() {
        sections.clear();
        content.getChildren().clear();
    }

    void show(OverviewTable table, ShapeNodeFactory shapes) {
        clear();
        header.getChildren()
                .setAll(table.columns().stream().map(it -> asColumn(new Label(it))).toList());
        table.sections().forEach(it -> sections.add(new SectionView(table, it, shapes)));
        content.setMinWidth(table.columns().size() * MIN_COLUMN_WIDTH);
        content.getChildren().add(header);
        content.getChildren().addAll(sections);
        select(selectedIndex);
    }

    void select(int stateIndex) {
        selectedIndex = stateIndex;
        sections.forEach(SectionView::update);
        revealSelection();
    }

    private void onKeyPressed(KeyEvent event) {
        if (sections.isEmpty() || event.isAltDown() || event.isShortcutDown()) {
            return;
        }
        int lastIndex = sections.getLast().section.rows().getLast().stateIndex();
        switch (event.getCode()) {
            case UP -> onSelect.accept(Math.max(0, selectedIndex - 1));
            case DOWN -> onSelect.accept(Math.min(lastIndex, selectedIndex + 1));
            case ENTER ->
                    sections.stream()
                            .filter(it -> it.rowNodes.containsKey(selectedIndex))
                            .forEach(SectionView::toggle);
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void pinLabels() {
        var viewport = getViewportBounds();
        header.setTranslateY(
                Math.floor(getVvalue() * Math.max(0, content.getHeight() - viewport.getHeight())));
        scrollX.set(getHvalue() * Math.max(0, content.getWidth() - viewport.getWidth()));
        titleWidth.set(Math.max(MIN_COLUMN_WIDTH, viewport.getWidth() - 16));
    }

    /// Waits for two layout passes, because the rows wrap only when their width is known.
    private void revealSelection() {
        if (getScene() != null && !sections.isEmpty()) {
            Panes.runAfterLayout(this, () -> Panes.runAfterLayout(this, this::scrollToSelection));
        }
    }

    private void scrollToSelection() {
        var row = content.lookup("#overview-step-" + TraceTree.displayNumber(selectedIndex));
        if (row == null) {
            return;
        }
        var cell = Objects.requireNonNullElse(row.lookup(".active"), row);
        var rowBounds = content.sceneToLocal(row.localToScene(row.getLayoutBounds()));
        var cellBounds = content.sceneToLocal(cell.localToScene(cell.getLayoutBounds()));
        var viewport = getViewportBounds();
        setVvalue(
                ZoomPane.scrollValueToReveal(
                        getVvalue(),
                        rowBounds.getMinY() - header.getHeight(),
                        rowBounds.getMaxY(),
                        viewport.getHeight(),
                        content.getHeight()));
        setHvalue(
                ZoomPane.scrollValueToReveal(
                        getHvalue(),
                        cellBounds.getMinX(),
                        cellBounds.getMaxX(),
                        viewport.getWidth(),
                        content.getWidth()));
    }

    /// Gives a node the same width as the other columns.
    private static Region asColumn(Region node) {
        node.setMinWidth(0);
        // A box computes its height for narrower children, but not for wider ones.
        node.setPrefWidth(Short.MAX_VALUE);
        return node;
    }

    private Region pinned(Region node) {
        node.translateXProperty().bind(scrollX);
        node.maxWidthProperty().bind(titleWidth);
        return node;
    }

    private static Text text(String text, String styleClass) {
        var node = new Text(text);
        node.getStyleClass().add(styleClass);
        return node;
    }

    private static Text textOf(TraceOverview.Detail detail, String indent) {
        if (detail.isStallMark()) {
            return text(indent + detail.text(), "overview-stall");
        }
        return detail.isLoss()
                ? text(indent + "! " + detail.text(), "overview-loss")
                : text(indent + detail.text(), "overview-detail");
    }

    /// A key step, or folded steps of which only a selected one is shown until they are expanded.
    private final class SectionView extends VBox {
        private final OverviewTable table;
        private final OverviewTable.Section section;
        private final ShapeNodeFactory shapes;
        private final FontIcon foldIcon = new FontIcon(Feather.CHEVRON_RIGHT);
        private final VBox body = new VBox();
        private final Map<Integer, VBox> rowNodes = new HashMap<>();
        private boolean isExpanded;

        SectionView(OverviewTable table, OverviewTable.Section section, ShapeNodeFactory shapes) {
            this.table = table;
            this.section = section;
            this.shapes = shapes;
            if (!section.heading().isEmpty()) {
                var heading = new HBox(pinned(new Label(section.heading())));
                heading.getStyleClass().add("overview-group");
                getChildren().add(heading);
            }
            if (section.isFolded()) {
                var fold = new Label(section.summary(), foldIcon);
                fold.setId("overview-fold-" + section.rows().getFirst().number());
                fold.getStyleClass().add("overview-fold");
                fold.setOnMouseClicked(_ -> toggle());
                getChildren().add(pinned(fold));
            }
            getChildren().add(body);
        }

        void toggle() {
            isExpanded = !isExpanded;
            update();
        }

        void update() {
            foldIcon.setIconCode(isExpanded ? Feather.CHEVRON_DOWN : Feather.CHEVRON_RIGHT);
            var shown = new ArrayList<VBox>();
            for (var row : section.rows()) {
                boolean isSelected = row.stateIndex() == selectedIndex;
                if (row.isKey() || isExpanded || isSelected) {
                    shown.add(rowNodes.computeIfAbsent(row.stateIndex(), _ -> createRow(row)));
                    shown.getLast().pseudoClassStateChanged(SELECTED, isSelected);
                }
                if (isSelected) {
                    var details =
                            row.details().stream()
                                    .map(it -> ", " + it.text())
                                    .collect(Collectors.joining());
                    OverviewGrid.this.setAccessibleText(
                            "State "
                                    + row.number()
                                    + ": "
                                    + row.title()
                                    + details
                                    + row.suspect()
                                            .map(it -> ". Suspect. " + SuspectWording.describe(it))
                                            .orElse(""));
                }
            }
            if (!body.getChildren().equals(shown)) {
                body.getChildren().setAll(shown);
            }
        }

        private VBox createRow(TraceOverview.Row row) {
            var title = new TextFlow(text(row.number() + "  " + row.title(), "overview-title"));
            table.captionOf(row).forEach(it -> title.getChildren().add(textOf(it, "    ")));
            var cells = new HBox();
            cells.getStyleClass().add("overview-cells");
            table.cellsOf(row).forEach(it -> cells.getChildren().add(createCell(it)));
            var node = new VBox(pinned(title), cells);
            row.suspect()
                    .ifPresent(it -> {
                        var note = text("* " + SuspectWording.describe(it), "overview-suspect");
                        node.getChildren().add(1, pinned(new TextFlow(note)));
                        node.getStyleClass().add("suspect");
                    });
            node.setId("overview-step-" + row.number());
            node.getStyleClass().add("overview-row");
            if (row.hasLoss()) {
                node.getStyleClass().add("has-loss");
            }
            node.setOnMousePressed(_ -> onSelect.accept(row.stateIndex()));
            return node;
        }

        private Region createCell(OverviewTable.Cell cell) {
            var node = new VBox();
            cell.picture().ifPresent(it -> node.getChildren().add(shapes.createNode(it)));
            cell.changes().forEach(it -> node.getChildren().add(new TextFlow(textOf(it, ""))));
            boolean isActive = cell.isActive() && !cell.status().has(HostStatus.Kind.DOWN);
            node.getStyleClass().add(isActive ? "active" : "idle");
            var column = new VBox(1);
            column.getChildren().addAll(StatusLabels.of(cell.status()));
            column.getChildren().add(node);
            return asColumn(column);
        }
    }
}
