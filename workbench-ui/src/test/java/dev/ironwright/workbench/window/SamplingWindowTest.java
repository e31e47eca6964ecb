package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.sampling.AnalysisViewModel;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests size estimation and random simulation from the Search page.
@Tag("extended")
class SamplingWindowTest {

    @Test
    void stateCountEstimateReportsASmallModelAsFullyExplored() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock");
            window.press(KeyCode.F8);
            assertEquals(Page.SEARCH, window.model().pageProperty().get());
            var size = window.model().analyses().sizeEstimation();
            window.until("the size", () -> reportText(size).contains("Fully explored: 11 states"));
            assertTrue(
                    reportText(size)
                            .contains("lastEpoch: from 5 to 6 multiplies the states by 1.2"),
                    reportText(size));
            assertTrue(
                    reportText(size).contains("1. Lower lastEpoch from 6 to 5: 1.2"),
                    reportText(size));
            assertTrue(reportText(size).contains("Host.held"), reportText(size));
            assertTrue(reportText(size).contains("./ironwright estimate lock"), reportText(size));
            window.screenshot("70-size");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("70-size-dark", 2560, 1440);
        }
    }

    @Test
    void cancelledEstimateShowsItsPartialResult() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.open("two-phase-commit");
            window.setBound("resourceManagers", "12");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
            Fx.run(() -> window.tab(1));
            window.screenshot("71-size-empty-dark");
            window.click("#estimate-size");
            var size = window.model().analyses().sizeEstimation();
            window.await(size.progressMessageProperty(), text -> text.contains("states"));
            window.screenshot("71-size-working-dark");
            window.click("#cancel-sampling");
            window.until("what was found by then", () -> reportText(size).contains("states"));
        }
    }

    @Test
    void violationFoundBySimulationOpensAsATrace() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("paxos:forgets-vote");
            window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
            Fx.run(() -> window.tab(2));
            window.screenshot("72-walks-empty");
            window.clickInto("#walk-seed");
            window.type("7");
            window.click("#walk-at-random");
            var walks = window.model().analyses().simulation();
            window.until(
                    "a walk that ends badly",
                    () -> reportText(walks).contains("is false at the end"));
            assertTrue(reportText(walks).contains("--seed 7"), reportText(walks));
            window.screenshot("73-walks");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("73-walks-dark");
            window.click(".open-trace");
            assertEquals(Page.EXPLORE, window.model().pageProperty().get());
            assertTrue(
                    window.text(".banner-headline").startsWith("paxos:forgets-vote violates"),
                    window.text(".banner-headline"));
            window.screenshot("74-walk-trace-dark");
        }
    }

    @Test
    void plainCheckFindsADeepBugAndSaysThatItsTraceMayNotBeShortest() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open("raft-membership:changes-too-early");
            window.press(KeyCode.F5);
            window.until(
                    "the counterexample",
                    () -> window.model().pageProperty().get() == Page.EXPLORE);
            window.screenshot("75-deep-bug");
            window.click("#banner-details");
            var detail = window.text(".banner-detail");
            assertTrue(detail.contains("may not be the shortest"), detail);
        }
    }

    private static String reportText(AnalysisViewModel model) {
        return model.reportLinesProperty().get().stream().map(ReportLine::text).toList().toString();
    }
}
