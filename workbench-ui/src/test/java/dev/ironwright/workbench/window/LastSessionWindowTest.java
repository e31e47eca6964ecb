package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.Network;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.session.LastSession;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Optional;

/// Checks that the last model and page are restored at startup.
@Tag("integration")
class LastSessionWindowTest {

    @Test
    void lastModelBoundsAndPageAreRestoredAtStartup() {
        var settings = Settings.inMemory();
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800, settings)) {
            Fx.run(() -> new LastSession(settings).persistChanges(window.model()));
            window.open("lock");
            window.setBound("hosts", "2");
            Fx.run(() ->
                    window.model()
                            .form()
                            .options()
                            .networkProperty()
                            .set(Optional.of(Network.UNORDERED)));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            awaitExplorePage(window);
        }
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800, settings)) {
            Fx.run(() -> new LastSession(settings).reopen(window.model()));
            awaitExplorePage(window);
            assertEquals("lock", window.model().source().modelNameOrPathProperty().get());
            assertEquals(
                    "./ironwright check lock --set hosts=2 --network unordered",
                    Fx.call(() -> window.model().form().commandLine().get()));
        }
    }

    @Test
    void storedTracePageOpensTheExplorePage() {
        var settings = Settings.inMemory();
        settings.put("model", "lock");
        settings.put("page", "TRACE");
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800, settings)) {
            Fx.run(() -> new LastSession(settings).reopen(window.model()));
            awaitExplorePage(window);
            assertEquals("lock", window.text("#explorations"));
        }
    }

    private static void awaitExplorePage(OpenWindow window) {
        window.await(window.model().pageProperty(), Page.EXPLORE::equals);
        ExploreWindowTest.settle(window);
    }
}
