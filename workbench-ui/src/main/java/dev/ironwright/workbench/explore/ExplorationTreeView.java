package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.platform.Shortcut;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Skin;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Displays the [VisitedOutline] of an exploration. A click jumps to a state.
final class ExplorationTreeView extends VBox {

    /// The height of a row with one line of text.
    private static final double ROW_HEIGHT = 22;

    private final ExploreViewModel viewModel;
    private final TreeView<VisitedRow> treeView =
            new TreeView<>(new TreeItem<>()) {
                @Override
                protected Skin<?> createDefaultSkin() {
                    return new GrowingTreeSkin<>(this);
                }
            };
    private final Map<VisitedRow, TreeItem<VisitedRow>> treeItemsByRow = new HashMap<>();
    private final Set<ExplorationNode> nodesOnPath =
            Collections.newSetFromMap(new IdentityHashMap<>());
    private List<VisitedOutline> shownOutlines = List.of();

    ExplorationTreeView(ExploreViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().add("visits");
        treeView.setShowRoot(false);
        treeView.getStyleClass().addAll("visit-tree");
        treeView.setAccessibleText("Branches");
        treeView.setCellFactory(_ -> new ExplorationNodeCell(viewModel, nodesOnPath));
        treeView.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY
                    && !event.isShortcutDown()
                    && !isDisclosureArrow(event.getPickResult().getIntersectedNode())) {
                goToSelectedNode();
            }
        });
        treeView.addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ENTER) {
                        goToSelectedNode();
                        event.consume();
                    } else if (event.getCode() == KeyCode.DELETE) {
                        removeSelectedBranch();
                        event.consume();
                    }
                });
        VBox.setVgrow(treeView, Priority.ALWAYS);
        getChildren().addAll(createHeader(), treeView);
        viewModel.positionChangeCountProperty().subscribe(_ -> syncWithModel());
        viewModel.annotationChangeCountProperty().subscribe(_ -> syncWithModel());
        viewModel.traceViewModel().hiddenActions().subscribe(this::syncWithModel);
        viewModel.inspection().comparedNodeProperty().subscribe(this::redrawCells);
    }

    private HBox createHeader() {
        var countLabel = new Label();
        countLabel.getStyleClass().add("badge-quiet");
        viewModel
                .positionChangeCountProperty()
                .subscribe(_ ->
                        countLabel.setText(
                                viewModel
                                        .explorationTree()
                                        .map(currentTree -> stateCountText(currentTree.nodeCount()))
                                        .orElse("")));
        var removeButton =
                Buttons.iconButton(
                        Feather.TRASH_2,
                        "Remove the selected state and its descendants (Delete). "
                                + Shortcut.UNDO.text()
                                + " restores them.",
                        this::removeSelectedBranch);
        removeButton.setId("remove-branch");
        var pinButton =
                Buttons.iconButton(
                        Feather.COLUMNS,
                        "Pin this state, then select another to see their difference. "
                                + Shortcut.withModifier("click")
                                + " pins any state.",
                        () ->
                                viewModel
                                        .inspection()
                                        .compareWith(
                                                viewModel
                                                        .explorationTree()
                                                        .map(ExplorationTree::currentNode)));
        pinButton.setId("compare-branches");
        var header =
                new HBox(
                        countLabel,
                        Panes.spacer(),
                        pinButton,
                        removeButton,
                        Buttons.iconButton(
                                Feather.CHEVRONS_DOWN,
                                "Expand all branches and commands",
                                () -> expandAll()),
                        Buttons.iconButton(
                                Feather.CHEVRONS_UP,
                                "Collapse commands and other branches",
                                () -> collapseOtherBranches()));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private static String stateCountText(int stateCount) {
        return stateCount == 1 ? "1 state" : String.format(Locale.ROOT, "%,d states", stateCount);
    }

    private static boolean isDisclosureArrow(@Nullable Node clickedNode) {
        return Stream.iterate(clickedNode, Objects::nonNull, Node::getParent)
                .anyMatch(node -> node.getStyleClass().contains("tree-disclosure-node"));
    }

    private void goToSelectedNode() {
        var selectedItem = treeView.getSelectionModel().getSelectedItem();
        if (selectedItem != null && selectedItem.getValue() != null) {
            viewModel.moveTo(selectedItem.getValue().node());
        }
    }

    private void removeSelectedBranch() {
        var selectedItem = treeView.getSelectionModel().getSelectedItem();
        if (selectedItem != null && selectedItem.getValue() != null) {
            viewModel.removeBranch(
                    selectedItem.getValue() instanceof VisitedRow.CommandRow commandRow
                            ? commandRow.stepNodes().getFirst()
                            : selectedItem.getValue().node());
        }
    }

    private void syncWithModel() {
        nodesOnPath.clear();
        var explorationTree = viewModel.explorationTree();
        explorationTree.ifPresent(currentTree -> nodesOnPath.addAll(currentTree.activePath()));
        var selectedRow =
                Optional.ofNullable(treeView.getSelectionModel().getSelectedItem())
                        .map(TreeItem::getValue);
        var outlines =
                explorationTree
                        .map(tree ->
                                VisitedOutline.of(tree, viewModel.traceViewModel().hiddenActions()))
                        .orElse(List.of());
        if (!outlines.equals(shownOutlines)) {
            shownOutlines = outlines;
            var previousItemsByRow = Map.copyOf(treeItemsByRow);
            treeItemsByRow.clear();
            showChildren(treeView.getRoot(), outlines, previousItemsByRow);
        }
        // Rows of variable height are measured by filling and styling a hidden cell.
        boolean hasTallRows = explorationTree.filter(this::hasTallRows).isPresent();
        treeView.setFixedCellSize(hasTallRows ? USE_COMPUTED_SIZE : ROW_HEIGHT);
        redrawCells();
        explorationTree
                .flatMap(tree -> findItemOf(tree.currentNode(), selectedRow))
                .ifPresent(this::expandAndScrollTo);
    }

    private boolean hasTallRows(ExplorationTree tree) {
        return treeItemsByRow.keySet().stream()
                .anyMatch(row -> ExplorationNodeCell.hasSeveralLines(tree, row.node()));
    }

    /// Unlike [TreeView#refresh], keeps the cells.
    private void redrawCells() {
        treeView.lookupAll(".tree-cell").forEach(cell -> ((ExplorationNodeCell) cell).redraw());
    }

    /// Gives a tree item a child for each outline, recursively. Unchanged leading children are
    /// kept, so that a new step adds one cell instead of refilling all of them.
    ///
    /// A row that was shown before keeps its expanded or collapsed state. A new row starts
    /// expanded, unless it groups the steps of one user command.
    private void showChildren(
            TreeItem<VisitedRow> parent,
            List<VisitedOutline> outlines,
            Map<VisitedRow, TreeItem<VisitedRow>> previousItemsByRow) {
        var children = parent.getChildren();
        int keptCount = 0;
        while (keptCount < Math.min(children.size(), outlines.size())
                && children.get(keptCount).getValue().equals(outlines.get(keptCount).row())) {
            keptCount++;
        }
        var newItems = new ArrayList<TreeItem<VisitedRow>>();
        for (int i = 0; i < outlines.size(); i++) {
            var row = outlines.get(i).row();
            var item = i < keptCount ? children.get(i) : new TreeItem<>(row);
            if (i >= keptCount) {
                var previousItem = previousItemsByRow.get(row);
                item.setExpanded(
                        previousItem == null
                                ? !(row instanceof VisitedRow.CommandRow)
                                : previousItem.isExpanded());
                newItems.add(item);
            }
            showChildren(item, outlines.get(i).children(), previousItemsByRow);
            treeItemsByRow.put(row, item);
        }
        if (keptCount < children.size()) {
            children.remove(keptCount, children.size());
        }
        children.addAll(newItems);
    }

    /// Returns a tree item that shows `node`, which may appear in several rows. Prefers the
    /// selected row, and then a row that is not inside a collapsed group of steps.
    private Optional<TreeItem<VisitedRow>> findItemOf(
            ExplorationNode node, Optional<VisitedRow> selectedRow) {
        return selectedRow
                .filter(row -> row.node() == node)
                .map(treeItemsByRow::get)
                .or(() ->
                        treeItemsByRow.values().stream()
                                .filter(treeItem -> treeItem.getValue().node() == node)
                                .min(
                                        Comparator.comparing(
                                                        ExplorationTreeView::isInCollapsedCommand)
                                                .thenComparing(treeItem ->
                                                        !(treeItem.getValue()
                                                                instanceof VisitedRow.StateRow))
                                                .thenComparingInt(treeItem ->
                                                        -treeItem.getParent()
                                                                .getChildren()
                                                                .indexOf(treeItem))));
    }

    private static boolean isInCollapsedCommand(TreeItem<VisitedRow> treeItem) {
        return treeItem.getParent().getValue() instanceof VisitedRow.CommandRow
                && !treeItem.getParent().isExpanded();
    }

    private void expandAndScrollTo(TreeItem<VisitedRow> treeItem) {
        for (var ancestor = treeItem.getParent();
                ancestor != null;
                ancestor = ancestor.getParent()) {
            ancestor.setExpanded(true);
        }
        treeView.getSelectionModel().select(treeItem);
        if (treeView.getSkin() instanceof GrowingTreeSkin<?> skin) {
            skin.revealSelection();
        }
    }

    private void expandAll() {
        treeItemsByRow.values().forEach(treeItem -> treeItem.setExpanded(true));
    }

    private void collapseOtherBranches() {
        treeItemsByRow.forEach((row, treeItem) ->
                treeItem.setExpanded(
                        row instanceof VisitedRow.StateRow && nodesOnPath.contains(row.node())));
    }
}
