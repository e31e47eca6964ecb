package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that every control is reachable by keyboard and has an accessible name.
@Tag("integration")
class AccessibilityWindowTest {

    /// The style classes of buttons whose actions are also bound to Enter, Up or Down.
    private static final Set<String> KEYBOARD_EQUIVALENTS = Set.of("step-fold", "button-icon");

    @Test
    void everyControlIsKeyboardReachableAndHasAnAccessibleName() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock:never-stops");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            for (var page : Page.values()) {
                Fx.run(() -> window.model().pageProperty().set(page));
                Fx.awaitPulses(4);
                assertEquals(
                        List.of(),
                        Fx.call(() -> accessibilityProblems(window)),
                        () -> "on " + page);
            }
        }
    }

    private static List<String> accessibilityProblems(OpenWindow window) {
        var labelled =
                window.all(".label").stream()
                        .filter(Label.class::isInstance)
                        .map(label -> ((Label) label).getLabelFor())
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        return window.all("*").stream()
                .filter(node -> isInteractive(node) && !(node.getParent() instanceof ComboBoxBase))
                .flatMap(node ->
                        Stream.of(
                                        isKeyboardReachable(node) ? "" : "unreached: " + node,
                                        isNamed(node) || labelled.contains(node)
                                                ? ""
                                                : "nameless: " + node)
                                .filter(problem -> !problem.isEmpty()))
                .toList();
    }

    private static boolean isInteractive(Node node) {
        return node instanceof ButtonBase
                || node instanceof TextField
                || node instanceof ComboBoxBase
                || node instanceof ListView
                || node instanceof TableView
                || node instanceof TreeView;
    }

    private static boolean isKeyboardReachable(Node node) {
        return node.isFocusTraversable()
                || hasMnemonic(node)
                || node.getStyleClass().stream().anyMatch(KEYBOARD_EQUIVALENTS::contains);
    }

    /// Returns true for a menu that opens with Alt and its underlined letter.
    private static boolean hasMnemonic(Node node) {
        return node instanceof MenuButton menu
                && menu.isMnemonicParsing()
                && menu.getText().contains("_");
    }

    private static boolean isNamed(Node node) {
        return node.getAccessibleText() != null
                || node.getAccessibleHelp() != null
                || node instanceof Labeled text && !text.getText().isBlank()
                || node instanceof TextField field && !field.getPromptText().isBlank()
                || node instanceof Control control && control.getTooltip() != null;
    }
}
