package dev.ironwright.workbench.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.ManualExecutors;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class BackgroundJobTest {

    private final ManualExecutors hands = new ManualExecutors();
    private final BackgroundJob<Integer> job = new BackgroundJob<>(hands.threads());
    private final List<String> heard = new ArrayList<>();

    @Test
    void tellsTheNewestReportAndThenTheAnswer() {
        start("one");
        hands.work();
        hands.show();
        assertEquals(List.of("one 2", "one done"), heard);
    }

    @Test
    void onlyTheLatestRunIsHeard() {
        start("one");
        start("two");
        hands.work();
        hands.show();
        assertEquals(List.of("two 2", "two done"), heard);
    }

    @Test
    void aDroppedRunIsStoppedAndNotHeard() {
        start("one");
        var control = job.control();
        job.drop();
        hands.work();
        hands.show();
        assertTrue(control.stopped());
        assertEquals(List.of(), heard);
    }

    @Test
    void whatTheWorkThrowsIsToldOnce() {
        job.start(
                (_, _) -> {
                    throw new IllegalStateException("broken");
                },
                _ -> {},
                _ -> heard.add("done"),
                thrown -> heard.add(thrown.getMessage()));
        hands.work();
        hands.show();
        assertEquals(List.of("broken"), heard);
        assertEquals(List.of(), hands.failures());
    }

    @Test
    void addedTasksBecomeStaleWithTheirRun() {
        job.add(() -> "stale", heard::add, hands.failures()::add);
        job.add(() -> List.<String>of().getFirst(), heard::add, hands.failures()::add);
        var first = job.stillCurrent();
        job.start(() -> "started", heard::add);
        var second = job.stillCurrent();
        job.add(() -> "added", heard::add, hands.failures()::add);
        hands.work();
        hands.show();
        assertEquals(List.of("started", "added"), heard);
        assertEquals(List.of(), hands.failures());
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
                report -> heard.add(name + " " + report),
                answer -> heard.add(name + " " + answer),
                thrown -> heard.add(name + " " + thrown));
    }
}
