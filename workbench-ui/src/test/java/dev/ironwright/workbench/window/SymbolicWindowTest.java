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

/// Tests symbolic search and host sets in the window.
@Tag("extended")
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
    void aLargeCheckSelectsHostSetsUnlessThatIsTurnedOff() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var form = window.model().form();
            window.open("two-phase-commit");
            window.setBound("resourceManagers", "8");
            Fx.run(() ->
                    form.claims()
                            .choicesProperty()
                            .get()
                            .forEach(it -> it.selected().set(it.name().equals("Consistent"))));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
            window.press(KeyCode.F5);
            var finished =
                    (RunState.Finished)
                            window.await(
                                    window.model().searchRun().stateProperty(),
                                    RunState.Finished.class::isInstance);
            window.screenshot("host-sets");

            assertEquals(Order.HOST_SETS, finished.report().search());
            assertEquals(1_745_408, finished.report().census().distinct());
            Fx.run(() -> form.options().strategy().selectsSetsProperty().set(false));
            window.await(form.commandLine(), it -> it.contains("--search breadth-first"));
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
