package dev.ironwright.workbench.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.ManualExecutors;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class BackgroundJobTest {

    private final ManualExecutors executors = new ManualExecutors();
    private final BackgroundJob<Integer> job = new BackgroundJob<>(executors.threads());
    private final List<String> received = new ArrayList<>();

    @Test
    void jobDeliversItsLatestProgressBeforeItsResult() {
        start("one");
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(List.of("one 2", "one done"), received);
    }

    @Test
    void onlyTheLatestRunDeliversResults() {
        start("one");
        start("two");
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(List.of("two 2", "two done"), received);
    }

    @Test
    void discardedRunIsStoppedAndDeliversNothing() {
        start("one");
        var control = job.stopControl();
        job.discardRun();
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertTrue(control.stopped());
        assertEquals(List.of(), received);
    }

    @Test
    void exceptionIsReportedExactlyOnce() {
        job.start(
                (_, _) -> {
                    throw new IllegalStateException("broken");
                },
                _ -> {},
                _ -> received.add("done"),
                thrown -> received.add(thrown.getMessage()));
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(List.of("broken"), received);
        assertEquals(List.of(), executors.failures());
    }

    @Test
    void restartingAJobDiscardsResultsOfItsEarlierTasks() {
        job.addTask(() -> "stale", received::add, executors.failures()::add);
        job.addTask(() -> List.<String>of().getFirst(), received::add, executors.failures()::add);
        var first = job.isRunStillCurrent();
        job.start(() -> "started", received::add);
        var second = job.isRunStillCurrent();
        job.addTask(() -> "added", received::add, executors.failures()::add);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(List.of("started", "added"), received);
        assertEquals(List.of(), executors.failures());
        assertFalse(first.getAsBoolean());
        assertTrue(second.getAsBoolean());
    }

    private void start(String name) {
        job.start(
                (_, progress) -> {
                    progress.accept(1);
                    progress.accept(2);
                    return "done";
                },
                report -> received.add(name + " " + report),
                result -> received.add(name + " " + result),
                thrown -> received.add(name + " " + thrown));
    }
}
