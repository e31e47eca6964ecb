package dev.ironwright.workbench.explore;

import javafx.scene.control.TreeCell;
import javafx.scene.control.TreeView;
import javafx.scene.control.skin.TreeViewSkin;
import javafx.scene.control.skin.VirtualFlow;

/// The skin of a tree that often gains a row. The default skin then empties and refills every
/// cell, and styling them again costs more than all other work of a step.
///
/// The cells keep their indexes, so [TreeCell#isItemChanged] must also detect a replaced tree item.
final class GrowingTreeSkin<T> extends TreeViewSkin<T> {

    private static final class Flow<T> extends VirtualFlow<TreeCell<T>> {
        void updateCells(int rowCount) {
            reconfigureCells();
            setCellCount(rowCount);
        }
    }

    private boolean revealsSelection = true;

    GrowingTreeSkin(TreeView<T> treeView) {
        super(treeView);
    }

    /// Scrolls as little as possible to show the selected row in the next frame.
    void revealSelection() {
        revealsSelection = true;
        getSkinnable().requestLayout();
    }

    @Override
    protected VirtualFlow<TreeCell<T>> createVirtualFlow() {
        return new Flow<>();
    }

    @Override
    protected void updateItemCount() {
        ((Flow<T>) getVirtualFlow()).updateCells(getItemCount());
    }

    @Override
    protected void layoutChildren(double x, double y, double width, double height) {
        var flow = getVirtualFlow();
        // A bar that appears after a step must not cover the step's row.
        boolean isResized = height != flow.getHeight();
        super.layoutChildren(x, y, width, height);
        int selectedRow = getSkinnable().getSelectionModel().getSelectedIndex();
        if ((revealsSelection || isResized) && selectedRow >= 0) {
            flow.layout();
            flow.scrollTo(selectedRow);
        }
        revealsSelection = false;
    }
}
