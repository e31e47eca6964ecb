package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.sequence.SequenceDiagramView;

import java.util.List;

/// Asserts what a window of 1366×768 shows of its diagram, and takes screenshots in both themes.
final class LaptopScreen {
    private LaptopScreen() {}

    static void capture(OpenWindow window, String name) {
        for (var theme : List.of(Theme.DARK, Theme.LIGHT)) {
            Fx.run(() -> {
                if (window.appearance().themeProperty().get() != theme) {
                    window.appearance().toggleTheme();
                }
            });
            window.screenshot(theme == Theme.DARK ? name + "-dark" : name);
        }
    }

    static SequenceDiagramView diagram(OpenWindow window) {
        return (SequenceDiagramView) window.node(".sequence");
    }

    static void assertShowsSteps(OpenWindow window, int count) {
        window.until(
                count + " steps in view",
                () ->
                        diagram(window).visibleRows().stream()
                                        .mapToInt(it -> it.steps().size())
                                        .sum()
                                >= count);
    }

    /// Asserts that a host is between the lines of a partition, as its card tells a screen reader.
    static void assertIsolated(OpenWindow window, String host) {
        Fx.run(() -> {
            assertTrue(window.shows(".partition-line"));
            assertTrue(window.node("#host-" + host).getAccessibleText().contains("isolated"));
        });
    }

    static void assertLifelinesAreUnderCards(OpenWindow window) {
        window.until(
                "lifelines under their cards",
                () -> {
                    var hosts =
                            window.model()
                                    .explore()
                                    .configuredModel()
                                    .orElseThrow()
                                    .instance()
                                    .hosts();
                    var diagram = diagram(window);
                    return hosts.stream()
                            .allMatch(host -> {
                                double lifeline =
                                        diagram.localToScreen(
                                                        diagram.lifelineX(hosts.indexOf(host)), 0)
                                                .getX();
                                return Math.abs(
                                                Nodes.screenBounds(window.node("#host-" + host))
                                                                .getCenterX()
                                                        - lifeline)
                                        < 3;
                            });
                });
    }
}
