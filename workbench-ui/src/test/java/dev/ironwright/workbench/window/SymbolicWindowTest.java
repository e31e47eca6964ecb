package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests symbolic search in the window.
@Tag("integration")
class SymbolicWindowTest {
    @Test
    void symbolicSearchShowsStateCountAndDecisionDiagramSize() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("paxos-proof");
            var options = window.model().form().options().strategy();
            Fx.run(() -> options.orderProperty().set(Order.SYMBOLIC));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
            window.press(KeyCode.F5);
            var finished =
                    (RunState.Finished)
                            window.await(
                                    window.model().searchRun().stateProperty(),
                                    RunState.Finished.class::isInstance);
            window.screenshot("symbolic-search");

            assertEquals(new Verdict.Holds(), finished.report().verdict());
            var texts =
                    Fx.call(() ->
                                    window.all(".label").stream()
                                            .filter(Labeled.class::isInstance)
                                            .map(it -> ((Labeled) it).getText())
                                            .toList())
                            .toString();
            assertTrue(
                    texts.contains("14,784 distinct states") && texts.contains("diagram nodes"),
                    texts);
        }
    }

    @Test
    void searchModeDefaultsToSymbolicOnlyWhileAVariantThatRequestsItIsOpen() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var form = window.model().form();
            var order = form.options().strategy().orderProperty();

            window.open("iron-rsl:full-view-change");
            window.await(order, Order.SYMBOLIC::equals);
            Fx.run(() -> order.set(Order.BREADTH_FIRST));
            window.await(form.commandLine(), it -> it.endsWith("--search breadth-first"));
            Fx.run(form::reset);
            window.await(form.commandLine(), it -> it.endsWith("--search symbolic"));

            window.open("lock");
            assertEquals(Order.BREADTH_FIRST, window.await(order, it -> it != Order.SYMBOLIC));
        }
    }
}
