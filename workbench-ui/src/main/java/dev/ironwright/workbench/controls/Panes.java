package dev.ironwright.workbench.controls;

import javafx.application.Platform;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.BitSet;
import java.util.List;
import java.util.function.DoubleConsumer;

/// Layout utilities shared by the workbench's views.
public final class Panes {

    /// A pane up to this width is assumed not to be shown yet, and to have its preferred
    /// width.
    private static final double MAX_WIDTH_BEFORE_SHOWN = 680;

    /// The minimum initial share of the width for a side pane.
    private static final double MIN_SIDE_PANE_FRACTION = 0.16;

    private Panes() {}

    /// A heading of a pane, in small type.
    public static Label headingLabel(String text) {
        var label = new Label(text);
        label.getStyleClass().add("heading");
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /// Creates a region that fills the remaining width of a row.
    public static Region spacer() {
        var region = new Region();
        HBox.setHgrow(region, Priority.ALWAYS);
        return region;
    }

    public static SplitPane verticalSplit(Node... items) {
        var splitPane = new SplitPane(items);
        splitPane.setOrientation(Orientation.VERTICAL);
        return splitPane;
    }

    /// Shows the node, or leaves it out of the layout.
    public static void setShown(Node node, boolean visible) {
        node.setVisible(visible);
        node.setManaged(visible);
    }

    /// Replaces the items of a list one by one, so that those that remain keep their focus.
    public static <T> void replaceItems(List<T> items, List<T> newItems) {
        items.retainAll(newItems);
        for (int i = 0; i < newItems.size(); i++) {
            if (!items.contains(newItems.get(i))) {
                items.add(i, newItems.get(i));
            }
        }
    }

    /// Returns whether a node and all its ancestors are visible. An unselected tab is
    /// still styled and laid out, so a view should not be filled while this is false.
    public static ObservableValue<Boolean> isShown(Node node) {
        ObservableValue<Boolean> areAncestorsShown =
                node.parentProperty().flatMap(Panes::isShown).orElse(true);
        return node.visibleProperty()
                .flatMap(isVisible -> isVisible ? areAncestorsShown : node.visibleProperty());
    }

    /// Moves the focus from a pane's control to the pane. Call it before replacing the controls,
    /// or the focus would return to the start of the window.
    public static void keepFocusWithin(Node pane) {
        if (pane.isFocusWithin()) {
            pane.requestFocus();
        }
    }

    /// Adds each node to the pane when it first becomes visible, preserving their order. Until
    /// then, a node costs no styling or layout.
    public static void addWhenShown(Pane pane, Node... nodes) {
        var addedIndexes = new BitSet();
        for (int i = 0; i < nodes.length; i++) {
            int index = i;
            nodes[i].visibleProperty()
                    .subscribe(visible -> {
                        if (visible && !addedIndexes.get(index)) {
                            int previousAddedIndex = addedIndexes.previousSetBit(index - 1);
                            addedIndexes.set(index);
                            var children = pane.getChildren();
                            children.add(
                                    previousAddedIndex < 0
                                            ? 0
                                            : children.indexOf(nodes[previousAddedIndex]) + 1,
                                    nodes[index]);
                        }
                    });
        }
    }

    /// Runs a task after the next layout pass, when new nodes have their sizes.
    public static void runAfterLayout(Node node, Runnable task) {
        var scene = node.getScene();
        if (scene == null) {
            return;
        }
        scene.addPostLayoutPulseListener(
                new Runnable() {
                    @Override
                    public void run() {
                        scene.removePostLayoutPulseListener(this);
                        task.run();
                    }
                });
        Platform.requestNextPulse();
    }

    /// Sets the initial width of a split pane's first item, which gets more in a large window.
    /// The item keeps its width when the window is resized.
    public static void setFirstItemWidth(SplitPane splitPane, Node splitItem, double width) {
        SplitPane.setResizableWithParent(splitItem, false);
        runWhenSized(
                splitPane,
                totalWidth ->
                        splitPane.setDividerPosition(
                                0, Math.max(width / totalWidth, MIN_SIDE_PANE_FRACTION)));
    }

    /// Sets the initial width of a split pane's last item, which it keeps during resizing.
    public static void setLastItemWidth(SplitPane splitPane, Node splitItem, double width) {
        SplitPane.setResizableWithParent(splitItem, false);
        int dividerIndex = splitPane.getItems().size() - 2;
        runWhenSized(
                splitPane,
                totalWidth -> splitPane.setDividerPosition(dividerIndex, 1 - width / totalWidth));
    }

    /// Sets the initial divider positions. The items then resize proportionally.
    public static void setInitialDividers(SplitPane splitPane, double... dividerPositions) {
        runWhenSized(splitPane, _ -> splitPane.setDividerPositions(dividerPositions));
    }

    private static void runAfterInitialLayout(SplitPane splitPane, DoubleConsumer widthCallback) {
        if (splitPane.getScene() == null) {
            Platform.runLater(() -> widthCallback.accept(splitPane.getWidth()));
            return;
        }
        // Wait for two passes, because a split pane sets its own dividers in its first layout.
        runAfterLayout(
                splitPane,
                () -> runAfterLayout(splitPane, () -> widthCallback.accept(splitPane.getWidth())));
    }

    /// Passes the split pane's width to the callback once the pane has been shown and laid
    /// out. Divider positions must be set at that point, because the first layout overwrites
    /// any that were set earlier.
    private static void runWhenSized(SplitPane splitPane, DoubleConsumer widthCallback) {
        if (splitPane.getWidth() > MAX_WIDTH_BEFORE_SHOWN) {
            runAfterInitialLayout(splitPane, widthCallback);
            return;
        }
        splitPane
                .widthProperty()
                .addListener(
                        new ChangeListener<>() {
                            @Override
                            public void changed(
                                    ObservableValue<? extends Number> width,
                                    Number previousWidth,
                                    Number newWidth) {
                                if (newWidth.doubleValue() > MAX_WIDTH_BEFORE_SHOWN) {
                                    width.removeListener(this);
                                    runAfterInitialLayout(splitPane, widthCallback);
                                }
                            }
                        });
    }
}
