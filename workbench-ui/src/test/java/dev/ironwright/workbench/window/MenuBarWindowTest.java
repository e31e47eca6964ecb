package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tests the menu bar with the mouse and the keyboard.
@Tag("extended")
class MenuBarWindowTest {

    @Test
    void everyMenuFitsASmallScreenAndRunsItsCommands() {
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            var bar = (MenuBar) Fx.call(() -> window.node(".menu-bar"));
            assertTrue(bar.isUseSystemMenuBar());
            var titles = bar.getMenus().stream().map(Menu::getText).toList();
            assertEquals(List.of("_File", "_Edit", "_View", "_Run", "E_xplore", "_Help"), titles);
            for (var title : titles) {
                var menu = open(window, title);
                assertTrue(menu.getY() + menu.getHeight() < 577, title + " reaches the task bar");
                picture(menu, "menu-" + title.replace("_", ""));
                window.press(KeyCode.ESCAPE);
            }
            choose(window, "_View", "Claims");
            window.await(window.model().pageProperty(), Page.CLAIMS::equals);
            choose(window, "_View", "Light or dark theme");
            window.await(window.appearance().themeProperty(), Theme.DARK::equals);
            picture(open(window, "_Run"), "menu-Run-dark");
            window.press(KeyCode.ESCAPE);
            choose(window, "_File", "Close the window");
            window.until("the closed window", () -> !window.isShown());
        }
    }

    @Test
    void commandsShareAnIconOnlyIfTheyMeanTheSame() {
        var synonyms =
                List.of(
                        Set.of("Check", "Check from here"),
                        Set.of("Explore", "Explore from here"),
                        Set.of("Simulate", "Random step"),
                        Set.of("Stop the cluster", "Stop or resume a host…"));
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var bar = (MenuBar) Fx.call(() -> window.node(".menu-bar"));
            var namesByIcon =
                    bar.getMenus().stream()
                            .flatMap(MenuBarWindowTest::commandsOf)
                            .collect(
                                    groupingBy(
                                            it -> ((FontIcon) it.getGraphic()).getIconCode(),
                                            mapping(MenuItem::getText, toSet())));
            assertEquals(Set.of("Cut"), namesByIcon.get(Feather.SCISSORS));
            assertEquals(Set.of("Run until quiet"), namesByIcon.get(Feather.FAST_FORWARD));
            namesByIcon.values().removeIf(it -> it.size() == 1 || synonyms.contains(it));
            assertEquals(Map.of(), namesByIcon);
        }
    }

    private static Stream<MenuItem> commandsOf(MenuItem item) {
        return item instanceof Menu menu
                ? menu.getItems().stream().flatMap(MenuBarWindowTest::commandsOf)
                : Stream.of(item).filter(it -> it.getGraphic() != null);
    }

    @Test
    void theToolbarFitsTheNarrowestWindow() {
        try (var window = new OpenWindow(Theme.LIGHT, 800, 600)) {
            assertTrue(Fx.call(() -> window.node(".toolbar").minWidth(-1)) <= 800);
            assertTrue(Fx.call(() -> window.shows(".run-button") && window.shows("#page-cluster")));
            assertFalse(Fx.call(() -> window.shows(".library")));
            window.screenshot("toolbar-narrow");
        }
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "macOS has no mnemonics")
    void altMnemonicOpensItsMenu() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var bar = (MenuBar) Fx.call(() -> window.node(".menu-bar"));
            window.press(KeyCode.ALT, KeyCode.X);
            window.await(bar.getMenus().get(4).showingProperty(), showing -> showing);
            window.press(KeyCode.ESCAPE);
            window.until("the menu to close", () -> shownMenu().isEmpty());
        }
    }

    @Test
    void f10TriggersTheStartClusterCommandInsteadOfActivatingTheMenuBar() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.press(KeyCode.F10);
            assertTrue(window.text(".notice > .label").startsWith("No model is open"));
        }
    }

    @Test
    void hiddenMenuBarKeepsItsShortcutsAndIgnoresTheAltKey() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock:never-stops");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            window.press(KeyCode.SHIFT, KeyCode.F11);
            assertFalse(Fx.call(() -> window.shows(".menu-bar")));
            window.awaitFocus(".hosts");
            window.press(KeyCode.HOME);
            window.press(KeyCode.ALT);
            window.press(KeyCode.RIGHT);
            assertEquals(1, ExploreWindowTest.current(window).depth());
            window.press(KeyCode.SHIFT, KeyCode.F11);
            assertTrue(Fx.call(() -> window.shows(".menu-bar")));
        }
    }

    private static void picture(ContextMenu menu, String name) {
        Pictures.write(Fx.call(() -> menu.getScene().snapshot(null)), name);
    }

    private static ContextMenu open(OpenWindow window, String title) {
        window.until("all menus to close", () -> shownMenu().isEmpty());
        Fx.run(() ->
                click(
                        window.all(".menu-bar .menu-button").stream()
                                .filter(it -> ((MenuButton) it).getText().equals(title))
                                .findFirst()
                                .orElseThrow()));
        window.until("the menu " + title, () -> shownMenu().isPresent());
        Fx.awaitPulses(2);
        return Fx.call(() -> shownMenu().orElseThrow());
    }

    static void choose(OpenWindow window, String title, String item) {
        clickItem(open(window, title), item);
    }

    static void chooseInShownMenu(String item) {
        Fx.awaitPulses(2);
        clickItem(Fx.call(() -> shownMenu().orElseThrow()), item);
    }

    static void clickItem(ContextMenu menu, String item) {
        Fx.run(() ->
                click(
                        menu.getScene().getRoot().lookupAll(".menu-item").stream()
                                .filter(it -> Nodes.containsText(it, item))
                                .findFirst()
                                .orElseThrow()));
    }

    private static void click(Node node) {
        var box = Nodes.screenBounds(node);
        var robot = new Robot();
        robot.mouseMove(box.getCenterX(), box.getCenterY());
        robot.mouseClick(MouseButton.PRIMARY);
    }

    static Optional<ContextMenu> shownMenu() {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .map(ContextMenu.class::cast)
                .findFirst();
    }
}
