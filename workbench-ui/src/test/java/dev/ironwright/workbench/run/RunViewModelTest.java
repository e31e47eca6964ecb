package dev.ironwright.workbench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.function.Function;

class RunViewModelTest {

    private static final ConfiguredModel SUBJECT = Relays.subject();
    private static final Report HOLDS = Relays.report(new Verdict.Holds());

    private final ManualExecutors executors = new ManualExecutors();
    private Optional<Control> control = Optional.empty();

    @Test
    void rapidProgressReportsAreCoalescedIntoOneUpdate() {
        var run =
                run(listener -> {
                    for (int i = 1; i <= 1000; i++) {
                        listener.on(snapshot(i));
                    }
                    return HOLDS;
                });
        run.startSearch(SUBJECT);
        executors.runBackgroundTasks();
        assertEquals(2, executors.runFxTasks(), "the newest photograph and the report");
        assertEquals(2, run.searchHistory().samples().size());
        assertEquals(1000, run.searchHistory().samples().getFirst().distinctStateCount());
        assertInstanceOf(RunState.Finished.class, run.stateProperty().get());
    }

    @Test
    void pauseAndStopAreForwardedToTheSearch() {
        var run = run(_ -> HOLDS);
        run.startSearch(SUBJECT);
        run.togglePause();
        assertTrue(run.isPaused().get());
        run.togglePause();
        assertFalse(run.isPaused().get());
        run.togglePause();
        run.stopSearch();
        assertTrue(run.isRunning().get());
        executors.runBackgroundTasks();
        assertTrue(control.orElseThrow().stopped());
        assertFalse(control.orElseThrow().proceed(), "a stopped search does not go on");
        executors.runFxTasks();
        assertFalse(run.isRunning().get());
    }

    @Test
    void startIsIgnoredWhileASearchIsRunning() {
        var run = run(_ -> HOLDS);
        run.startSearch(SUBJECT);
        run.startSearch(SUBJECT);
        assertEquals(1, executors.runBackgroundTasks());
    }

    @Test
    void engineExceptionSetsTheCrashedState() {
        var run =
                run(_ -> {
                    throw new IllegalStateException("out of luck");
                });
        run.startSearch(SUBJECT);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        var crashed = assertInstanceOf(RunState.Crashed.class, run.stateProperty().get());
        assertEquals("out of luck", crashed.failure().getMessage());
    }

    @Test
    void editMakesTheResultOutdatedUntilTheNextRun() {
        var run = run(_ -> HOLDS);
        run.markOutdated();
        assertFalse(run.resultOutdatedProperty().get(), "nothing was run");
        run.startSearch(SUBJECT);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        run.markOutdated();
        assertTrue(run.resultOutdatedProperty().get());
        run.startSearch(SUBJECT);
        assertFalse(run.resultOutdatedProperty().get());
    }

    @Test
    void clearResultDiscardsAFinishedSearchButNotARunningOne() {
        var run = run(_ -> HOLDS);
        run.startSearch(SUBJECT);
        run.clearResult();
        assertTrue(run.isRunning().get());
        executors.runBackgroundTasks();
        executors.runFxTasks();
        run.clearResult();
        assertInstanceOf(RunState.Idle.class, run.stateProperty().get());
    }

    private RunViewModel run(Function<Progress.Listener, Report> search) {
        return new RunViewModel(
                (_, searchControl, listener) -> {
                    control = Optional.of(searchControl);
                    return Relays.withoutLiveness(search.apply(listener));
                },
                executors.threads());
    }

    private static Progress snapshot(long distinct) {
        return new Progress.Snapshot(Progress.Phase.SEARCH, Relays.census(distinct), 1 << 20);
    }
}
