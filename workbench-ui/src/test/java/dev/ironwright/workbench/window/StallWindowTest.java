package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Finds the published stalls of Raft in the window.
@Tag("extended")
class StallWindowTest {
    @Test
    void startPageLeadsToALassoAndItsStalledState() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {

            window.click("#example-raft-pre-vote-no-quorum-check");
            new GuideReader(window).followAll();
            var trace = awaitStall(window);
            assertEquals(TraceOutcome.LIVENESS_VIOLATED, trace.outcome());
            window.until("the fairness", () -> window.shows("#missing-fairness"));
            assertTrue(window.text("#missing-fairness").contains("tolerate lasting faults"));
            assertTrue(Fx.call(() -> window.shows(".overview-row .host-status")));
            window.until(
                    "generated code",
                    () ->
                            window.shows("#generated-code .path-taken")
                                    || window.shows("#no-generated-code"));
            window.screenshot("stall");
            for (var row : Fx.call(window.model().claims().rowsProperty()::get)) {
                assertNotEquals(ClaimVerdict.HOLDS, row.status().verdict(), row.name());
            }

            int fault = trace.stall().orElseThrow().lastingFaults().getFirst();
            window.click("#stall-step-" + TraceTree.displayNumber(fault));
            assertEquals(fault, selectedIndex(window));
            Fx.run(() -> window.model().trace().selectState(trace.openingStateIndex()));
            awaitExploration(window, trace.prefixTo(trace.openingStateIndex()));
            window.until(
                    "the faults",
                    () ->
                            window.shows(".host-card .host-status")
                                    || window.shows(".partition-line"));
            window.screenshot("stalled-state");

            assertEquals(List.of(), window.notices().notices());
        }
    }

    @Test
    void suspicionAppearsDuringTheSearchAndRemainsAfterStop() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var search = window.model().searchRun();
            window.open("raft-pre-vote:no-pre-vote");
            window.setBound("servers", "3");
            window.click("#page-search");
            window.press(KeyCode.F5);
            window.until("the suspicion", () -> window.shows("#banner-trace"));
            assertTrue(Fx.call(search.isRunning()::get));
            assertShowsSuspicion(window);
            window.screenshot("suspicion-running");
            window.click("#banner-trace");
            var trace = awaitStall(window);
            assertEquals(TraceOutcome.SUSPECTED_STALL, trace.outcome());

            Fx.run(search::stopSearch);
            window.await(search.stateProperty(), RunState.Finished.class::isInstance);
            assertEquals(trace, awaitStall(window));
            window.screenshot("suspicion");
            window.click("#page-search");
            assertShowsSuspicion(window);
            assertEquals(List.of(), Fx.call(window.model().counterexamples()::traces));

            assertEquals(List.of(), window.notices().notices());
        }
    }

    @Test
    void simulationOffersASuspicionWhileItRuns(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var analyses = window.model().analyses();
            window.open("raft-pre-vote:no-pre-vote");
            window.setBound("servers", "3");
            Fx.run(() -> {
                analyses.simulationForm().seedTextProperty().set("1");
                analyses.simulationForm().maxTimeTextProperty().set("2m");
            });
            window.press(KeyCode.F9);
            window.until("the suspicion", () -> window.shows(".open-trace"));
            window.screenshot("suspicion-simulating");
            window.click("#cancel-sampling");
            window.await(analyses.simulation().isBusy(), isBusy -> !isBusy);
            window.click(".open-trace");
            var found = awaitStall(window);

            var file = folder.resolve("stall.itf.json");
            window.chooseFiles(file);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until(
                    "the notice of the file",
                    () -> Files.exists(file) && !window.notices().notices().isEmpty());
            Fx.run(() -> window.model().traceFiles().open(file));
            var read =
                    window.await(
                                    window.model().trace().displayedTraceProperty(),
                                    it -> it.isPresent() && !it.get().equals(found))
                            .orElseThrow();
            assertEquals(TraceOutcome.SUSPECTED_STALL, read.outcome());
            assertEquals(found.stall(), read.stall());
        }
    }

    private static void assertShowsSuspicion(OpenWindow window) {
        assertEquals("Show the suspected stall", window.text("#banner-trace"));
        assertTrue(window.text("#banner-warnings").contains("This is not a verdict"));
    }

    private static DisplayedTrace awaitStall(OpenWindow window) {
        window.until("the marks", () -> window.shows("#stall") && window.shows(".overview-stall"));
        var trace = Fx.call(window.model().trace().displayedTraceProperty()::get).orElseThrow();
        assertEquals(trace.openingStateIndex(), selectedIndex(window));
        int loopStart = trace.overviewSubject().repetitionStart().orElseThrow();
        assertTrue(selectedIndex(window) > loopStart);
        window.until("the step's values", () -> window.shows("#step-code .path-taken"));
        return trace;
    }

    private static int selectedIndex(OpenWindow window) {
        return Fx.call(window.model().trace().selectedStateIndexProperty()::get);
    }

    private static void awaitExploration(OpenWindow window, Trace path) {
        window.until(
                "the exploration",
                () ->
                        window.model()
                                .explore()
                                .explorationTree()
                                .filter(it ->
                                        it.currentNode().traceFromRoot().last().equals(path.last()))
                                .isPresent());
    }
}
