package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;

/// Tests the placement and expiry of notices.
@Tag("integration")
class NoticesWindowTest {

    @Test
    void noticeExpiresUnlessHoveredAndDoesNotShiftTheLayout() {
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            var notices = window.notices();
            window.click(".start-title");
            var page = Fx.call(() -> Nodes.screenBounds(window.node(".start-page")));
            Fx.run(() ->
                    notices.reportError(new IllegalStateException("The disk is full. ".repeat(9))));
            // Hovering first stops the clock, so the next notice cannot expire on a slow machine.
            window.click(".notice-fault > .label");
            window.await(notices.expiryPausedProperty(), paused -> paused);
            Fx.run(() -> notices.showInformation("Saved"));
            window.click(".notice-information > .label");
            assertEquals(1, Fx.call(() -> window.all(".notice").size()));
            window.screenshot("notices");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("notices-dark");
            assertEquals(page, Fx.call(() -> Nodes.screenBounds(window.node(".start-page"))));

            Fx.run(() -> notices.showInformation("Saved"));
            window.await(notices.expiryPausedProperty(), paused -> paused);
            Fx.run(() -> notices.ageNotices(Duration.ofHours(1)));
            assertTrue(Fx.call(() -> window.shows(".notice-information")));

            window.click(".start-title");
            window.await(notices.expiryPausedProperty(), paused -> !paused);
            // The window's own clock must supply the rest.
            Fx.run(() -> notices.ageNotices(Duration.ofMillis(5500)));
            window.until("the notice to expire", () -> !window.shows(".notice-information"));
            assertTrue(Fx.call(() -> window.shows(".notice-fault")));
        }
    }
}
