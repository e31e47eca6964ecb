package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/// Follows a newcomer from the skeleton of an empty file through the usual first errors.
@Tag("extended")
class FirstModelWindowTest {
    private static final String EDITOR = ".source .styled-text-area";

    @TempDir Path folder;

    /// The folder has the name of a type that the skeleton uses.
    private OpenWindow openSkeleton(double width) {
        var window = new OpenWindow(Theme.LIGHT, width, 768);
        LaptopScreen.capture(window, "start-page-" + Math.round(width));
        window.chooseFiles(folder.resolve("protocol"));
        window.press(KeyCode.CONTROL, KeyCode.N);
        window.click("#answer-4");
        window.awaitFocus(EDITOR);
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
        return window;
    }

    private static void replace(OpenWindow window, String code, String replacement) {
        Fx.run(() -> {
            var file = window.model().source().displayedFileProperty().get().orElseThrow();
            assertTrue(window.text().contains(code));
            file.textProperty().set(window.text().replace(code, replacement));
        });
    }

    private static void assertCheckPasses(OpenWindow window) {
        window.await(window.model().runDisabledReason(), String::isEmpty);
        window.press(KeyCode.F5);
        window.until("the verdict", () -> window.shows(".banner-good"));
        assertFalse(Fx.call(() -> window.shows(".problems") || window.shows(".unbounded-fields")));
    }

    @Test
    void skeletonPassesAndAForgottenInterfaceHasAQuickFix() {
        try (var window = openSkeleton(800)) {
            var skeleton = window.text();
            assertCheckPasses(window);
            assertFalse(Fx.call(() -> window.shows("#banner-warnings")));

            replace(window, " implements Message", "");
            var diagnostics = window.model().source().diagnosticsProperty();
            assertEquals(1, window.await(diagnostics, it -> !it.isEmpty()).size());
            window.screenshot("first-model-quick-fix");
            window.click(".quick-fix");
            window.await(diagnostics, List::isEmpty);
            assertEquals(skeleton, window.text());

            window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
            window.press(KeyCode.F5);
            window.until("the check", () -> !window.model().claims().isBusy().get());
            assertEquals(Page.CLAIMS, window.model().pageProperty().get());
            window.screenshot("first-model-claims");
        }
    }

    @Test
    void searchAndExportNameTheGrowingFieldAndItsBoundCanBeUndone() {
        try (var window = openSkeleton(1366)) {
            replace(window, "(self.count() + 1) % 3", "self.count() + 1");
            replace(window, "count() < 3", "count() >= 0");
            var unbounded = window.text();
            window.press(KeyCode.F5);
            window.until("the offer", () -> window.shows("#insert-bound"));
            assertTrue(window.text(".banner-headline").startsWith("Checking "));
            assertTrue(window.text(".unbounded-fields > .label").contains("Node.count"));
            LaptopScreen.capture(window, "first-model-unbounded");
            window.press(KeyCode.ESCAPE);
            window.await(window.model().searchRun().isRunning(), it -> !it);
            window.click("#banner-details");
            assertTrue(window.text(".banner-detail").contains("Press F8"));

            window.click("#insert-bound");
            assertTrue(window.text().contains("return host.state().count() <= 2;"));
            assertCheckPasses(window);
            window.screenshot("first-model-bounded");
            window.awaitFocus(EDITOR);
            window.press(KeyCode.CONTROL, KeyCode.Z);
            assertEquals(unbounded, window.text());

            window.chooseFolder(folder);
            window.press(KeyCode.SHIFT, KeyCode.F9);
            window.until("the offer", () -> window.shows("#insert-bound"));
            window.click("#insert-bound");
            window.await(window.model().analyses().codeGeneration().isBusy(), it -> !it);
            assertTrue(window.text().contains("record BoundedNodeCount("));
        }
    }

    @Test
    void explorationRestartsWithAnotherNumberOfHosts() {
        try (var window = openSkeleton(1366)) {
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.until("the hosts", () -> window.shows("#host-node1"));
            window.click("#explore-more");
            MenuBarWindowTest.chooseInShownMenu("Number of hosts");
            window.until("the submenu", () -> shownMenus().size() == 2);
            Fx.awaitPulses(2);
            MenuBarWindowTest.clickItem(Fx.call(() -> shownMenus().getLast()), "nodes = 4");
            window.until("four hosts", () -> window.shows("#host-node3"));
            assertTrue(window.model().form().commandLine().get().contains("nodes=4"));
        }
    }

    private static List<ContextMenu> shownMenus() {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .map(ContextMenu.class::cast)
                .toList();
    }
}
