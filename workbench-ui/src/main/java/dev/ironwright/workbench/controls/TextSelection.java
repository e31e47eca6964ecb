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

    /// Texts whose upper edges differ by no more than this stand on one line.
    private static final double ONE_LINE = 4;

    /// A selected character range within one text node.
    private record Part(Text text, int from, int to) {

        private boolean isWhole() {
            return from == 0 && to == text.getText().length();
        }

        /// A text that is cut on screen is copied whole.
        private String copied() {
            return text.getParent() instanceof Labeled label && isWhole()
                    ? label.getText()
                    : text.getText().substring(from, to);
        }
    }

    private @Nullable Text first;
    private int start;
    private List<Part> parts = List.of();

    /// A layer that shows what is selected; it lies over all panes of a window.
    public TextSelection() {
        setMouseTransparent(true);
        setFocusTraversable(false);
        getStyleClass().add("text-selection");
    }

    /// Listens to the mouse and to the keys of a window.
    public void install(Scene scene) {
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, this::press);
        scene.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::drag);
        scene.addEventFilter(ScrollEvent.ANY, _ -> select(List.of()));
        scene.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
    }

    private void press(MouseEvent event) {
        if (!event.isPrimaryButtonDown()) {
            return;
        }
        select(List.of());
        first = selectable(event.getPickResult().getIntersectedNode()).orElse(null);
        if (first != null) {
            start = index(first, event);
            if (event.getClickCount() == 2) {
                select(List.of(new Part(first, 0, first.getText().length())));
            }
        }
    }

    private void drag(MouseEvent event) {
        var from = first;
        if (from == null || from.getScene() == null || event.getClickCount() > 1) {
            return;
        }
        var all = texts(pane(from));
        var at = new Point2D(event.getSceneX(), event.getSceneY());
        var to =
                all.stream()
                        .min(Comparator.comparingDouble(text -> distance(text, at)))
                        .orElse(from);
        int end = index(to, event);
        int one = all.indexOf(from);
        int other = all.indexOf(to);
        boolean forward = one < other || one == other && start <= end;
        int low = Math.min(one, other);
        int high = Math.max(one, other);
        var found = new ArrayList<Part>();
        for (int i = Math.max(0, low); i <= high; i++) {
            var text = all.get(i);
            found.add(
                    new Part(
                            text,
                            i == low ? forward ? start : end : 0,
                            i == high ? forward ? end : start : text.getText().length()));
        }
        select(found.stream().filter(part -> part.from() < part.to()).toList());
    }

    private void key(KeyEvent event) {
        if (event.getCode().isModifierKey()) {
            return;
        }
        if (event.isShortcutDown() && event.getCode() == KeyCode.C && !parts.isEmpty()) {
            CopyField.copy(selected());
            event.consume();
        } else {
            select(List.of());
        }
    }

    /// What is selected, line by line.
    private String selected() {
        var text = new StringBuilder();
        Bounds last = null;
        for (var part : parts) {
            var place = place(part.text());
            if (last != null) {
                text.append(place.getMinY() - last.getMinY() > ONE_LINE ? "\n" : " ");
            }
            text.append(part.copied().strip());
            last = place;
        }
        return text.toString();
    }

    private void select(List<Part> wanted) {
        if (wanted.isEmpty() && parts.isEmpty()) {
            return;
        }
        parts = wanted;
        getChildren().setAll(parts.stream().map(this::mark).toList());
    }

    private Path mark(Part part) {
        var path = new Path(part.text().rangeShape(part.from(), part.to()));
        path.getStyleClass().add("text-selected");
        try {
            path.getTransforms()
                    .add(
                            getLocalToSceneTransform()
                                    .createInverse()
                                    .createConcatenation(part.text().getLocalToSceneTransform()));
        } catch (NonInvertibleTransformException e) {
            throw new IllegalStateException("Cannot highlight text at zero scale", e);
        }
        return path;
    }

    private static int index(Text text, MouseEvent event) {
        var at = text.sceneToLocal(event.getSceneX(), event.getSceneY());
        return Math.min(text.hitTest(at).getInsertionIndex(), text.getText().length());
    }

    /// How far a text is from a place: first down, then across.
    private static double distance(Text text, Point2D at) {
        var place = place(text);
        double down =
                Math.max(0, Math.max(place.getMinY() - at.getY(), at.getY() - place.getMaxY()));
        double across =
                Math.max(0, Math.max(place.getMinX() - at.getX(), at.getX() - place.getMaxX()));
        return down * 1000 + across;
    }

    private static Bounds place(Text text) {
        return text.localToScene(text.getLayoutBounds());
    }

    private static Optional<Text> selectable(@Nullable Node node) {
        for (var at = node; at != null; at = at.getParent()) {
            if (at instanceof TextInputControl
                    || at instanceof ButtonBase
                    || at instanceof ComboBoxBase<?>
                    || at instanceof TableColumnHeader
                    || at instanceof GenericStyledArea<?, ?, ?>) {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(node)
                .filter(Text.class::isInstance)
                .map(Text.class::cast)
                .filter(text -> !isIcon(text));
    }

    /// The list, the scrolled content or the part of a window in which one selects.
    private static Parent pane(Text text) {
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

    /// The texts that are seen, as one reads them.
    private static List<Text> texts(Parent pane) {
        var all = new ArrayList<Text>();
        collect(pane, all);
        all.sort((one, other) -> {
            var a = place(one);
            var b = place(other);
            double down = a.getMinY() - b.getMinY();
            return Math.abs(down) > ONE_LINE
                    ? Double.compare(down, 0)
                    : Double.compare(a.getMinX(), b.getMinX());
        });
        return all;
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

    /// Icons are signs of a font.
    private static boolean isIcon(Text text) {
        return text.getStyleClass().contains("ikonli-font-icon");
    }
}
