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
    private static final double SAME_LINE_TOLERANCE_PX = 4;

    /// A selected character range within one text node.
    private record SelectedRange(Text text, int startOffset, int endOffset) {

        private boolean coversWholeText() {
            return startOffset == 0 && endOffset == text.getText().length();
        }

        /// Returns the text to copy. If a whole label is selected, this is its full text, even
        /// when the label is shown truncated.
        private String clipboardText() {
            return text.getParent() instanceof Labeled label && coversWholeText()
                    ? label.getText()
                    : text.getText().substring(startOffset, endOffset);
        }
    }

    private @Nullable Text anchorText;
    private int anchorOffset;
    private List<SelectedRange> selectedRanges = List.of();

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
        scene.addEventFilter(ScrollEvent.ANY, _ -> selectRanges(List.of()));
        scene.addEventFilter(KeyEvent.KEY_PRESSED, this::onKeyPressed);
    }

    private void onMousePressed(MouseEvent event) {
        if (!event.isPrimaryButtonDown()) {
            return;
        }
        selectRanges(List.of());
        anchorText = findSelectableText(event.getPickResult().getIntersectedNode()).orElse(null);
        if (anchorText != null) {
            anchorOffset = offsetAt(anchorText, event);
            if (event.getClickCount() == 2) {
                selectRanges(
                        List.of(new SelectedRange(anchorText, 0, anchorText.getText().length())));
            }
        }
    }

    private void onMouseDragged(MouseEvent event) {
        var anchorNode = anchorText;
        if (anchorNode == null || anchorNode.getScene() == null || event.getClickCount() > 1) {
            return;
        }
        var texts = visibleTexts(selectionRoot(anchorNode));
        var mousePoint = new Point2D(event.getSceneX(), event.getSceneY());
        var textUnderMouse =
                texts.stream()
                        .min(Comparator.comparingDouble(text -> weightedDistance(text, mousePoint)))
                        .orElse(anchorNode);
        int dragOffset = offsetAt(textUnderMouse, event);
        int anchorTextIndex = texts.indexOf(anchorNode);
        int mouseTextIndex = texts.indexOf(textUnderMouse);
        boolean isForwardDrag =
                anchorTextIndex < mouseTextIndex
                        || anchorTextIndex == mouseTextIndex && anchorOffset <= dragOffset;
        int firstTextIndex = Math.min(anchorTextIndex, mouseTextIndex);
        int lastTextIndex = Math.max(anchorTextIndex, mouseTextIndex);
        var draggedRanges = new ArrayList<SelectedRange>();
        for (int i = Math.max(0, firstTextIndex); i <= lastTextIndex; i++) {
            var text = texts.get(i);
            draggedRanges.add(
                    new SelectedRange(
                            text,
                            i == firstTextIndex ? isForwardDrag ? anchorOffset : dragOffset : 0,
                            i == lastTextIndex
                                    ? isForwardDrag ? dragOffset : anchorOffset
                                    : text.getText().length()));
        }
        selectRanges(
                draggedRanges.stream()
                        .filter(range -> range.startOffset() < range.endOffset())
                        .toList());
    }

    private void onKeyPressed(KeyEvent event) {
        if (event.getCode().isModifierKey()) {
            return;
        }
        if (event.isShortcutDown() && event.getCode() == KeyCode.C && !selectedRanges.isEmpty()) {
            CopyableTextField.copyToClipboard(selectedText());
            event.consume();
        } else {
            selectRanges(List.of());
        }
    }

    /// Returns the selected text, which may span several text nodes. Texts on the same screen
    /// line are joined by a space, and others by a line break.
    private String selectedText() {
        var text = new StringBuilder();
        Bounds previousBounds = null;
        for (var range : selectedRanges) {
            var bounds = sceneBounds(range.text());
            if (previousBounds != null) {
                text.append(
                        bounds.getMinY() - previousBounds.getMinY() > SAME_LINE_TOLERANCE_PX
                                ? "\n"
                                : " ");
            }
            text.append(range.clipboardText().strip());
            previousBounds = bounds;
        }
        return text.toString();
    }

    private void selectRanges(List<SelectedRange> newRanges) {
        if (newRanges.isEmpty() && selectedRanges.isEmpty()) {
            return;
        }
        selectedRanges = newRanges;
        getChildren().setAll(selectedRanges.stream().map(this::createHighlight).toList());
    }

    private Path createHighlight(SelectedRange range) {
        var path = new Path(range.text().rangeShape(range.startOffset(), range.endOffset()));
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
    private static double weightedDistance(Text text, Point2D point) {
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

    private static Optional<Text> findSelectableText(@Nullable Node node) {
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
        collectVisibleTexts(pane, texts);
        texts.sort((firstText, secondText) -> {
            var firstBounds = sceneBounds(firstText);
            var secondBounds = sceneBounds(secondText);
            double dy = firstBounds.getMinY() - secondBounds.getMinY();
            return Math.abs(dy) > SAME_LINE_TOLERANCE_PX
                    ? Double.compare(dy, 0)
                    : Double.compare(firstBounds.getMinX(), secondBounds.getMinX());
        });
        return texts;
    }

    private static void collectVisibleTexts(Node node, List<Text> collectedTexts) {
        if (!node.isVisible()
                || node instanceof ButtonBase
                || node instanceof ComboBoxBase<?>
                || node instanceof TextInputControl) {
            return;
        }
        if (node instanceof Text text && !text.getText().isEmpty() && !isIcon(text)) {
            collectedTexts.add(text);
        } else if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable()
                    .forEach(child -> collectVisibleTexts(child, collectedTexts));
        }
    }

    /// Returns true for icons, which are text nodes in an icon font.
    private static boolean isIcon(Text text) {
        return text.getStyleClass().contains("ikonli-font-icon");
    }
}
