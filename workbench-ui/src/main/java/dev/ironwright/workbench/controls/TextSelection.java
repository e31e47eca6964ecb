package dev.ironwright.workbench.controls;

import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.TableColumnHeader;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;
import javafx.scene.transform.NonInvertibleTransformException;

import org.fxmisc.richtext.GenericStyledArea;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Makes static text selectable with the mouse and copyable with Ctrl+C. A double click selects
/// one value. Buttons and input fields are unaffected.
public final class TextSelection extends Pane {

    /// Texts whose top edges differ by at most this distance are on the same line.
    private static final double LINE_TOLERANCE = 4;

    /// A selected character range within one text node.
    private record Part(Text text, int from, int to) {

        private boolean isWhole() {
            return from == 0 && to == text.getText().length();
        }

        /// Returns the text to copy. If a whole label is selected, this is its full text, even
        /// when the label is shown truncated.
        private String clipboardText() {
            return text.getParent() instanceof Labeled label && isWhole()
                    ? label.getText()
                    : text.getText().substring(from, to);
        }
    }

    private @Nullable Text anchorText;
    private int anchorOffset;
    private List<Part> selectedRanges = List.of();

    /// Creates the transparent layer that highlights the selection above all panes.
    public TextSelection() {
        setMouseTransparent(true);
        setFocusTraversable(false);
        getStyleClass().add("text-selection");
    }

    /// Listens to the mouse and to the keys of a window.
    public void install(Scene scene) {
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, this::onMousePressed);
        scene.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::onMouseDragged);
        scene.addEventFilter(ScrollEvent.ANY, _ -> select(List.of()));
        scene.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    }

    private void onMousePressed(MouseEvent event) {
        if (!event.isPrimaryButtonDown()) {
            return;
        }
        select(List.of());
        anchorText = selectable(event.getPickResult().getIntersectedNode()).orElse(null);
        if (anchorText != null) {
            anchorOffset = offsetAt(anchorText, event);
            if (event.getClickCount() == 2) {
                select(List.of(new Part(anchorText, 0, anchorText.getText().length())));
            }
        }
    }

    private void onMouseDragged(MouseEvent event) {
        var from = anchorText;
        if (from == null || from.getScene() == null || event.getClickCount() > 1) {
            return;
        }
        var texts = visibleTexts(selectionRoot(from));
        var point = new Point2D(event.getSceneX(), event.getSceneY());
        var to =
                texts.stream()
                        .min(Comparator.comparingDouble(text -> distance(text, point)))
                        .orElse(from);
        int end = offsetAt(to, event);
        int fromIndex = texts.indexOf(from);
        int toIndex = texts.indexOf(to);
        boolean isForwardDrag = fromIndex < toIndex || fromIndex == toIndex && anchorOffset <= end;
        int firstIndex = Math.min(fromIndex, toIndex);
        int lastIndex = Math.max(fromIndex, toIndex);
        var draggedRanges = new ArrayList<Part>();
        for (int i = Math.max(0, firstIndex); i <= lastIndex; i++) {
            var text = texts.get(i);
            draggedRanges.add(
                    new Part(
                            text,
                            i == firstIndex ? isForwardDrag ? anchorOffset : end : 0,
                            i == lastIndex
                                    ? isForwardDrag ? end : anchorOffset
                                    : text.getText().length()));
        }
        select(draggedRanges.stream().filter(range -> range.from() < range.to()).toList());
    }

    private void onKeyPressed(KeyEvent event) {
        if (event.getCode().isModifierKey()) {
            return;
        }
        if (event.isShortcutDown() && event.getCode() == KeyCode.C && !selectedRanges.isEmpty()) {
            CopyField.copy(selectedText());
            event.consume();
        } else {
            select(List.of());
        }
    }

    /// Returns the selected text. Pieces on the same screen line are joined by a space, and
    /// others by a line break.
    private String selectedText() {
        var text = new StringBuilder();
        Bounds last = null;
        for (var range : selectedRanges) {
            var bounds = sceneBounds(range.text());
            if (last != null) {
                text.append(bounds.getMinY() - last.getMinY() > LINE_TOLERANCE ? "\n" : " ");
            }
            text.append(range.clipboardText().strip());
            last = bounds;
        }
        return text.toString();
    }

    private void select(List<Part> newRanges) {
        if (newRanges.isEmpty() && selectedRanges.isEmpty()) {
            return;
        }
        selectedRanges = newRanges;
        getChildren().setAll(selectedRanges.stream().map(this::highlight).toList());
    }

    private Path highlight(Part range) {
        var path = new Path(range.text().rangeShape(range.from(), range.to()));
        path.getStyleClass().add("text-selected");
        try {
            path.getTransforms()
                    .add(
                            getLocalToSceneTransform()
                                    .createInverse()
                                    .createConcatenation(range.text().getLocalToSceneTransform()));
        } catch (NonInvertibleTransformException e) {
            throw new IllegalStateException("Cannot highlight text at zero scale", e);
        }
        return path;
    }

    private static int offsetAt(Text text, MouseEvent event) {
        var point = text.sceneToLocal(event.getSceneX(), event.getSceneY());
        return Math.min(text.hitTest(point).getInsertionIndex(), text.getText().length());
    }

    /// Returns the distance from a point to a text node, weighted so that the vertical
    /// distance dominates.
    private static double distance(Text text, Point2D point) {
        var bounds = sceneBounds(text);
        double dy =
                Math.max(
                        0,
                        Math.max(bounds.getMinY() - point.getY(), point.getY() - bounds.getMaxY()));
        double dx =
                Math.max(
                        0,
                        Math.max(bounds.getMinX() - point.getX(), point.getX() - bounds.getMaxX()));
        return dy * 1000 + dx;
    }

    private static Bounds sceneBounds(Text text) {
        return text.localToScene(text.getLayoutBounds());
    }

    private static Optional<Text> selectable(@Nullable Node node) {
        for (var ancestor = node; ancestor != null; ancestor = ancestor.getParent()) {
            if (ancestor instanceof TextInputControl
                    || ancestor instanceof ButtonBase
                    || ancestor instanceof ComboBoxBase<?>
                    || ancestor instanceof TableColumnHeader
                    || ancestor instanceof GenericStyledArea<?, ?, ?>) {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(node)
                .filter(Text.class::isInstance)
                .map(Text.class::cast)
                .filter(text -> !isIcon(text));
    }

    /// Returns the nearest list, scroll pane, split pane item or banner that contains the
    /// text. A mouse selection cannot extend beyond this container.
    private static Parent selectionRoot(Text text) {
        var pane = text.getParent();
        while (pane.getParent() != null
                && !(pane instanceof VirtualFlow<?>)
                && !(pane instanceof ScrollPane)
                && !(pane.getParent() instanceof SplitPane)
                && !pane.getStyleClass().contains("banner")) {
            pane = pane.getParent();
        }
        return pane;
    }

    /// Returns the visible text nodes in a pane, in reading order.
    private static List<Text> visibleTexts(Parent pane) {
        var texts = new ArrayList<Text>();
        collect(pane, texts);
        texts.sort((first, second) -> {
            var a = sceneBounds(first);
            var b = sceneBounds(second);
            double dy = a.getMinY() - b.getMinY();
            return Math.abs(dy) > LINE_TOLERANCE
                    ? Double.compare(dy, 0)
                    : Double.compare(a.getMinX(), b.getMinX());
        });
        return texts;
    }

    private static void collect(Node node, List<Text> into) {
        if (!node.isVisible()
                || node instanceof ButtonBase
                || node instanceof ComboBoxBase<?>
                || node instanceof TextInputControl) {
            return;
        }
        if (node instanceof Text text && !text.getText().isEmpty() && !isIcon(text)) {
            into.add(text);
        } else if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> collect(child, into));
        }
    }

    /// Returns true for icons, which are text nodes in an icon font.
    private static boolean isIcon(Text text) {
        return text.getStyleClass().contains("ikonli-font-icon");
    }
}
