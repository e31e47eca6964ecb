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

    private final ExploreViewModel viewModel;
    private final TreeView<ExplorationNode> treeView = new TreeView<>(new TreeItem<>());
    private final Map<ExplorationNode, TreeItem<ExplorationNode>> treeItemsByNode = new HashMap<>();
    private final Set<ExplorationNode> nodesOnPath =
            Collections.newSetFromMap(new IdentityHashMap<>());
    private int shownNodeCount;

    ExplorationTreeView(ExploreViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().add("visits");
        treeView.setShowRoot(false);
        treeView.getStyleClass().addAll("visit-tree");
        treeView.setAccessibleText("Visited");
        treeView.setCellFactory(_ -> new ExplorationNodeCell(viewModel, nodesOnPath));
        treeView.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && !event.isShortcutDown()) {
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
        viewModel.annotationChangeCountProperty().subscribe(_ -> refreshCells());
        viewModel.inspection().comparedNodeProperty().subscribe(treeView::refresh);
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
                        "Remove the selected state and its descendants (Delete)."
                                + " Ctrl+Z restores them.",
                        this::removeSelectedBranch);
        removeButton.setId("remove-branch");
        var pinButton =
                Buttons.iconButton(
                        Feather.COLUMNS,
                        "Pin this state, then select another to see their difference. Ctrl+click"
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
                        Panes.headingLabel("Visited"),
                        countLabel,
                        Panes.spacer(),
                        pinButton,
                        removeButton,
                        Buttons.iconButton(
                                Feather.CHEVRONS_DOWN, "Expand all branches", () -> expandAll()),
                        Buttons.iconButton(
                                Feather.CHEVRONS_UP,
                                "Collapse other branches",
                                () -> collapseOtherBranches()));
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private static String stateCountText(int stateCount) {
        return stateCount == 1 ? "1 state" : "%,d states".formatted(stateCount);
    }

    private void goToSelectedNode() {
        var selectedItem = treeView.getSelectionModel().getSelectedItem();
        if (selectedItem != null && selectedItem.getValue() != null) {
            viewModel.moveTo(selectedItem.getValue());
        }
    }

    private void removeSelectedBranch() {
        var selectedItem = treeView.getSelectionModel().getSelectedItem();
        if (selectedItem != null && selectedItem.getValue() != null) {
            viewModel.removeBranch(selectedItem.getValue());
        }
    }

    private void syncWithModel() {
        nodesOnPath.clear();
        var explorationTree = viewModel.explorationTree();
        explorationTree.ifPresent(currentTree -> nodesOnPath.addAll(currentTree.activePath()));
        int nodeCount = explorationTree.map(ExplorationTree::nodeCount).orElse(0);
        if (nodeCount != shownNodeCount
                || nodeCount > 0 && treeItemsByNode.isEmpty()
                || lacksCurrentNode(explorationTree)) {
            shownNodeCount = nodeCount;
            rebuildTreeItems(explorationTree);
        }
        treeView.refresh();
        explorationTree
                .map(ExplorationTree::currentNode)
                .map(treeItemsByNode::get)
                .ifPresent(this::expandAndScrollTo);
    }

    /// Redraws the cells after claim results or notes change, keeping the current state
    /// visible.
    private void refreshCells() {
        treeView.refresh();
        viewModel
                .explorationTree()
                .map(ExplorationTree::currentNode)
                .map(treeItemsByNode::get)
                .ifPresent(this::expandAndScrollTo);
    }

    private boolean lacksCurrentNode(Optional<ExplorationTree> explorationTree) {
        return explorationTree
                .filter(currentTree -> !treeItemsByNode.containsKey(currentTree.currentNode()))
                .isPresent();
    }

    private void rebuildTreeItems(Optional<ExplorationTree> explorationTree) {
        var collapsedByNode = new HashMap<ExplorationNode, Boolean>();
        treeItemsByNode.forEach(
                (node, treeItem) -> collapsedByNode.put(node, !treeItem.isExpanded()));
        treeItemsByNode.clear();
        var roots = explorationTree.map(ExplorationTree::roots).orElse(List.of());
        treeView.getRoot()
                .getChildren()
                .setAll(roots.stream().map(this::createSubtreeItem).toList());
        treeItemsByNode.forEach((node, treeItem) ->
                treeItem.setExpanded(!collapsedByNode.getOrDefault(node, false)));
    }

    /// Creates the tree item for a node and its descendants. A run of states without branching
    /// is shown as a flat list, so the indentation grows only where the exploration branches.
    private TreeItem<ExplorationNode> createSubtreeItem(ExplorationNode node) {
        var treeItem = createTreeItem(node);
        var lastNode = node;
        var lastItem = treeItem;
        while (lastNode.children().size() == 1) {
            lastNode = lastNode.children().getFirst();
            lastItem = createTreeItem(lastNode);
            treeItem.getChildren().add(lastItem);
        }
        for (var branch : lastNode.children()) {
            lastItem.getChildren().add(createSubtreeItem(branch));
        }
        return treeItem;
    }

    private TreeItem<ExplorationNode> createTreeItem(ExplorationNode node) {
        var treeItem = new TreeItem<>(node);
        treeItemsByNode.put(node, treeItem);
        return treeItem;
    }

    private void expandAndScrollTo(TreeItem<ExplorationNode> treeItem) {
        for (var ancestor = treeItem.getParent();
                ancestor != null;
                ancestor = ancestor.getParent()) {
            ancestor.setExpanded(true);
        }
        treeView.getSelectionModel().select(treeItem);
        // Scroll twice, because the panes above may grow in between.
        Panes.runAfterLayout(
                treeView,
                () -> {
                    scrollTo(treeItem);
                    Panes.runAfterLayout(treeView, () -> scrollTo(treeItem));
                });
    }

    /// Scrolls as little as possible to show an item.
    private void scrollTo(TreeItem<ExplorationNode> treeItem) {
        int rowIndex = treeView.getRow(treeItem);
        if (rowIndex >= 0
                && treeView.lookup(".virtual-flow") instanceof VirtualFlow<?> virtualFlow) {
            virtualFlow.scrollTo(rowIndex);
        }
    }

    private void expandAll() {
        treeItemsByNode.values().forEach(treeItem -> treeItem.setExpanded(true));
    }

    private void collapseOtherBranches() {
        treeItemsByNode.forEach(
                (node, treeItem) -> treeItem.setExpanded(nodesOnPath.contains(node)));
    }
}
