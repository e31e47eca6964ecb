package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.controls.Panes;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Operates the host view from the keyboard, and keeps the focus in place when a step replaces
/// the cards.
record HostKeyboard(ScrollPane scrollPane, HostGrid grid) {
    /// The number of hosts that a digit key can choose.
    private static final int DIGIT_COUNT = 10;

    /// Runs an update of the cards. If one of their controls had the focus, it goes to
    /// the same control of the same host, or to that host's card if the control is gone.
    void keepFocusDuring(Runnable cardUpdate) {
        var oldColumn = focusedColumn();
        var oldControl = focusOwner();
        if (oldColumn.isEmpty() || oldControl.isEmpty()) {
            cardUpdate.run();
            return;
        }
        var styleClasses = oldControl.get().getStyleClass();
        int position = controlsOfKind(oldColumn.get(), styleClasses).indexOf(oldControl.get());
        cardUpdate.run();
        grid.hostColumns().stream()
                .filter(column -> column.name().equals(oldColumn.get().name()))
                .findFirst()
                .map(column -> {
                    var controls = controlsOfKind(column, styleClasses);
                    return controls.isEmpty()
                            ? column.card()
                            : controls.get(Math.clamp(position, 0, controls.size() - 1));
                })
                .ifPresentOrElse(Node::requestFocus, scrollPane::requestFocus);
    }

    /// Returns the controls in a host's column that have exactly these style classes. Each
    /// action's button has its own style classes, whereas all packet controls have the same
    /// ones.
    private static List<Node> controlsOfKind(HostColumn column, List<String> styleClasses) {
        return column.controls().stream()
                .filter(control -> control.getStyleClass().equals(styleClasses))
                .toList();
    }

    void run(HostCommand command) {
        switch (command) {
            case FOCUS_NEXT_HOST -> focusAdjacentHost(1);
            case FOCUS_PREVIOUS_HOST -> focusAdjacentHost(-1);
            case CHOOSE_HOST_TO_STOP -> showHostChooser("host-stop");
            case CHOOSE_HOST_TO_ISOLATE -> showHostChooser("host-isolate");
            case CHOOSE_HOST_TO_TIME_OUT -> showHostChooser("host-timeout");
        }
    }

    /// Handles a key that is pressed on a card, one of its buttons or a packet.
    void handleKey(KeyEvent event) {
        var column = focusedColumn().orElse(null);
        if (column == null || event.isControlDown() || event.isMetaDown() || event.isAltDown()) {
            return;
        }
        switch (event.getCode()) {
            case RIGHT -> focusAdjacentHost(1);
            case LEFT -> focusAdjacentHost(-1);
            case DOWN -> focusAdjacentControl(column, 1);
            case UP -> focusAdjacentControl(column, -1);
            case S -> column.findButton("host-stop").ifPresent(Button::fire);
            case I -> column.findButton("host-isolate").ifPresent(Button::fire);
            case T -> column.findButton("host-timeout").ifPresent(Button::fire);
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void focusAdjacentHost(int offset) {
        var columns = grid.hostColumns();
        if (!columns.isEmpty()) {
            int index = focusedColumn().map(columns::indexOf).orElse(offset > 0 ? -1 : 0);
            focusAndReveal(columns.get(Math.floorMod(index + offset, columns.size())).card());
        }
    }

    private void focusAdjacentControl(HostColumn column, int offset) {
        var controls = column.controls();
        int index = focusOwner().map(controls::indexOf).orElse(0);
        focusAndReveal(controls.get(Math.floorMod(index + offset, controls.size())));
    }

    private void focusAndReveal(Node control) {
        control.requestFocus();
        Panes.runAfterLayout(scrollPane, this::revealFocusOwner);
    }

    /// Scrolls as little as possible to show the focused control, if it is in the host view.
    private void revealFocusOwner() {
        double viewportHeight = scrollPane.getViewportBounds().getHeight();
        double hiddenHeight = grid.getHeight() - viewportHeight;
        var control = focusOwner().filter(_ -> hiddenHeight > 0 && focusedColumn().isPresent());
        control.map(it -> grid.sceneToLocal(it.localToScene(it.getLayoutBounds())))
                .ifPresent(bounds -> {
                    double margin = grid.getInsets().getTop();
                    double scrollY =
                            Math.max(
                                    scrollPane.getVvalue() * hiddenHeight,
                                    bounds.getMaxY() + margin - viewportHeight);
                    scrollY = Math.min(scrollY, bounds.getMinY() - margin);
                    scrollPane.setVvalue(Math.clamp(scrollY / hiddenHeight, 0, 1));
                });
    }

    /// Shows a menu of the hosts that have a button with the given style class. Choosing a
    /// host, from the menu or by typing its number, presses that host's button.
    private void showHostChooser(String buttonStyleClass) {
        var columns = grid.hostColumns();
        var menu = new ContextMenu();
        menu.setId("host-chooser");
        var itemsByHostIndex =
                IntStream.range(0, columns.size())
                        .mapToObj(index ->
                                columns.get(index)
                                        .findButton(buttonStyleClass)
                                        .map(button -> createChooserItem(index, button)))
                        .toList();
        itemsByHostIndex.forEach(item -> item.ifPresent(menu.getItems()::add));
        if (menu.getItems().isEmpty()) {
            var emptyItem = new MenuItem("No host can do this in the current state");
            emptyItem.setDisable(true);
            menu.getItems().add(emptyItem);
        }
        menu.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    var keyName = event.getCode().getName();
                    int digit = Character.digit(keyName.charAt(keyName.length() - 1), DIGIT_COUNT);
                    if (event.getCode().isDigitKey() && digit < itemsByHostIndex.size()) {
                        event.consume();
                        itemsByHostIndex
                                .get(digit)
                                .ifPresent(item -> {
                                    menu.hide();
                                    item.fire();
                                });
                    }
                });
        var corner = scrollPane.localToScreen(0, 0);
        menu.show(scrollPane, corner.getX(), corner.getY());
    }

    private static MenuItem createChooserItem(int hostIndex, Button button) {
        var item =
                new MenuItem(
                        (hostIndex < DIGIT_COUNT ? hostIndex + "   " : "")
                                + button.getAccessibleText());
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> button.fire());
        return item;
    }

    private Optional<Node> focusOwner() {
        return Optional.ofNullable(scrollPane.getScene()).map(scene -> scene.getFocusOwner());
    }

    private Optional<HostColumn> focusedColumn() {
        return focusOwner()
                .flatMap(control ->
                        grid.hostColumns().stream()
                                .filter(column -> column.controls().contains(control))
                                .findFirst());
    }
}
