package dev.ironwright.workbench.controls;

import javafx.application.Platform;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.BitSet;
import java.util.function.DoubleConsumer;

/// Layout utilities shared by the workbench's views.
public final class Panes {

    /// A pane that is no wider than this has its preferred width, for it is not shown yet.
    private static final double MAX_UNSHOWN_WIDTH = 680;

    /// How much of a large window a part at the side has.
    private static final double SIDE_FRACTION = 0.16;

    private Panes() {}

    /// A heading of a pane, in small type.
    public static Label heading(String text) {
        var label = new Label(text);
        label.getStyleClass().add("heading");
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /// Takes the room that is left in a row.
    public static Region spacer() {
        var region = new Region();
        HBox.setHgrow(region, Priority.ALWAYS);
        return region;
    }

    /// Shows the node, or leaves it out of the layout.
    public static void show(Node node, boolean shown) {
        node.setVisible(shown);
        node.setManaged(shown);
    }

    /// Adds the nodes in this order, each from when it is first shown on: until then, it costs no
    /// styling and no layout.
    public static void addWhenShown(Pane pane, Node... nodes) {
        var added = new BitSet();
        for (int i = 0; i < nodes.length; i++) {
            int index = i;
            nodes[i].visibleProperty()
                    .subscribe(shown -> {
                        if (shown && !added.get(index)) {
                            int previous = added.previousSetBit(index - 1);
                            added.set(index);
                            var children = pane.getChildren();
                            children.add(
                                    previous < 0 ? 0 : children.indexOf(nodes[previous]) + 1,
                                    nodes[index]);
                        }
                    });
        }
    }

    /// Does this when the window is laid out next: before that, what is new has no size.
    public static void afterLayout(Node node, Runnable task) {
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

    /// Gives the first part of a split pane this width at first, or more in a large window, and keeps it
    /// when the window changes.
    public static void setFirstItemWidth(SplitPane split, Node item, double width) {
        SplitPane.setResizableWithParent(item, false);
        whenSized(
                split,
                total -> split.setDividerPosition(0, Math.max(width / total, SIDE_FRACTION)));
    }

    /// As above, for the last part.
    public static void setLastItemWidth(SplitPane split, Node item, double width) {
        SplitPane.setResizableWithParent(item, false);
        int divider = split.getItems().size() - 2;
        whenSized(split, total -> split.setDividerPosition(divider, 1 - width / total));
    }

    /// Divides the room like this at first; later the parts grow and shrink together.
    public static void setInitialDividers(SplitPane split, double... positions) {
        whenSized(split, _ -> split.setDividerPositions(positions));
    }

    private static void afterInitialLayout(SplitPane split, DoubleConsumer callback) {
        if (split.getScene() == null) {
            Platform.runLater(() -> callback.accept(split.getWidth()));
            return;
        }
        // Twice: what is shown first shares its room out in the first layout that it is part of.
        afterLayout(split, () -> afterLayout(split, () -> callback.accept(split.getWidth())));
    }

    /// Once the pane has got its room and has shared it out in its own way, which would win else.
    private static void whenSized(SplitPane split, DoubleConsumer callback) {
        if (split.getWidth() > MAX_UNSHOWN_WIDTH) {
            afterInitialLayout(split, callback);
            return;
        }
        split.widthProperty()
                .addListener(
                        new ChangeListener<>() {
                            @Override
                            public void changed(
                                    ObservableValue<? extends Number> width,
                                    Number previous,
                                    Number newWidth) {
                                if (newWidth.doubleValue() > MAX_UNSHOWN_WIDTH) {
                                    width.removeListener(this);
                                    afterInitialLayout(split, callback);
                                }
                            }
                        });
    }
}
