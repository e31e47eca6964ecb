package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Displays the tree of visited states, indenting only at branches. A click jumps to a state.
final class ExplorationTreeView extends VBox {

    private final ExploreViewModel model;
    private final TreeView<ExplorationNode> tree = new TreeView<>(new TreeItem<>());
    private final Map<ExplorationNode, TreeItem<ExplorationNode>> items = new HashMap<>();
    private final Set<ExplorationNode> path = Collections.newSetFromMap(new IdentityHashMap<>());
    private int shownNodeCount;

    ExplorationTreeView(ExploreViewModel model) {
        this.model = model;
        getStyleClass().add("visits");
        tree.setShowRoot(false);
        tree.getStyleClass().addAll("visit-tree");
        tree.setAccessibleText("Visited");
        tree.setCellFactory(_ -> new ExplorationNodeCell(model, path));
        tree.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && !event.isShortcutDown()) {
                goToSelected();
            }
        });
        tree.addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ENTER) {
                        goToSelected();
                        event.consume();
                    } else if (event.getCode() == KeyCode.DELETE) {
                        removeSelected();
                        event.consume();
                    }
                });
        VBox.setVgrow(tree, Priority.ALWAYS);
        getChildren().addAll(header(), tree);
        model.positionVersionProperty().subscribe(_ -> syncWithModel());
        model.annotationVersionProperty().subscribe(_ -> refreshCells());
        model.inspection().comparedProperty().subscribe(tree::refresh);
    }

    private HBox header() {
        var count = new Label();
        count.getStyleClass().add("badge-quiet");
        model.positionVersionProperty()
                .subscribe(_ ->
                        count.setText(
                                model.tree()
                                        .map(current -> stateCountText(current.count()))
                                        .orElse("")));
        var remove =
                Buttons.icon(
                        Feather.TRASH_2,
                        "Remove the selected state and its descendants (Delete)."
                                + " Ctrl+Z restores them.",
                        this::removeSelected);
        remove.setId("remove-branch");
        var pin =
                Buttons.icon(
                        Feather.COLUMNS,
                        "Pin this state, then select another to see their difference. Ctrl+click"
                                + " pins any state.",
                        () ->
                                model.inspection()
                                        .compareWith(model.tree().map(ExplorationTree::current)));
        pin.setId("compare-branches");
        var header =
                new HBox(
                        Panes.heading("Visited"),
                        count,
                        Panes.spacer(),
                        pin,
                        remove,
                        Buttons.icon(
                                Feather.CHEVRONS_DOWN, "Expand all branches", () -> expandAll()),
                        Buttons.icon(
                                Feather.CHEVRONS_UP,
                                "Collapse other branches",
                                () -> collapseOtherBranches()));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private static String stateCountText(int count) {
        return count == 1 ? "1 state" : "%,d states".formatted(count);
    }

    private void goToSelected() {
        var selected = tree.getSelectionModel().getSelectedItem();
        if (selected != null && selected.getValue() != null) {
            model.moveTo(selected.getValue());
        }
    }

    private void removeSelected() {
        var selected = tree.getSelectionModel().getSelectedItem();
        if (selected != null && selected.getValue() != null) {
            model.remove(selected.getValue());
        }
    }

    private void syncWithModel() {
        path.clear();
        var exploration = model.tree();
        exploration.ifPresent(current -> path.addAll(current.path()));
        int count = exploration.map(ExplorationTree::count).orElse(0);
        if (count != shownNodeCount
                || count > 0 && items.isEmpty()
                || lacksCurrentNode(exploration)) {
            shownNodeCount = count;
            rebuild(exploration);
        }
        tree.refresh();
        exploration
                .map(ExplorationTree::current)
                .map(items::get)
                .ifPresent(this::expandAndScrollTo);
    }

    /// Redraws the cells after claim results or notes change, keeping the current state
    /// visible.
    private void refreshCells() {
        tree.refresh();
        model.tree()
                .map(ExplorationTree::current)
                .map(items::get)
                .ifPresent(this::expandAndScrollTo);
    }

    private boolean lacksCurrentNode(Optional<ExplorationTree> exploration) {
        return exploration.filter(current -> !items.containsKey(current.current())).isPresent();
    }

    private void rebuild(Optional<ExplorationTree> exploration) {
        var collapsedByNode = new HashMap<ExplorationNode, Boolean>();
        items.forEach((node, item) -> collapsedByNode.put(node, !item.isExpanded()));
        items.clear();
        var roots = exploration.map(ExplorationTree::roots).orElse(List.of());
        tree.getRoot().getChildren().setAll(roots.stream().map(this::subtreeItem).toList());
        items.forEach((node, item) -> item.setExpanded(!collapsedByNode.getOrDefault(node, false)));
    }

    /// Creates the tree item for a node and its descendants. A run of states without branching
    /// is shown as a flat list, so the indentation grows only where the exploration branches.
    private TreeItem<ExplorationNode> subtreeItem(ExplorationNode node) {
        var item = item(node);
        var last = node;
        var lastItem = item;
        while (last.children().size() == 1) {
            last = last.children().getFirst();
            lastItem = item(last);
            item.getChildren().add(lastItem);
        }
        for (var branch : last.children()) {
            lastItem.getChildren().add(subtreeItem(branch));
        }
        return item;
    }

    private TreeItem<ExplorationNode> item(ExplorationNode node) {
        var item = new TreeItem<>(node);
        items.put(node, item);
        return item;
    }

    private void expandAndScrollTo(TreeItem<ExplorationNode> item) {
        for (var ancestor = item.getParent(); ancestor != null; ancestor = ancestor.getParent()) {
            ancestor.setExpanded(true);
        }
        tree.getSelectionModel().select(item);
        // Scroll twice, because the panes above may grow in between.
        Panes.afterLayout(
                tree,
                () -> {
                    scrollTo(item);
                    Panes.afterLayout(tree, () -> scrollTo(item));
                });
    }

    /// Scrolls as little as possible to show an item.
    private void scrollTo(TreeItem<ExplorationNode> item) {
        int row = tree.getRow(item);
        if (row >= 0 && tree.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
            flow.scrollTo(row);
        }
    }

    private void expandAll() {
        items.values().forEach(item -> item.setExpanded(true));
    }

    private void collapseOtherBranches() {
        items.forEach((node, item) -> item.setExpanded(path.contains(node)));
    }
}
