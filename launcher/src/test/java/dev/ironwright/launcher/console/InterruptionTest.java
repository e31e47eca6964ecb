package dev.ironwright.launcher.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class InterruptionTest {

    private final List<String> events = new ArrayList<>();
    private final Interruption process = new Interruption(() -> events.add("ended"));

    private boolean reportNoResult() {
        return events.add("no result");
    }

    @Test
    void interruptBeforeWorkExitsWithAMessage() {
        process.setReporter(this::reportNoResult);
        process.interrupt();
        assertEquals(List.of("no result", "ended"), events);
    }

    @Test
    void firstInterruptStopsTheWorkAndSecondExitsTheProcess() {
        process.setReporter(this::reportNoResult);
        process.setStopAction(() -> events.add("stopped"));
        process.interrupt();
        process.setStopAction(() -> events.add("the next one too"));
        assertEquals(List.of("stopped", "the next one too"), events);
        process.interrupt();
        assertEquals(List.of("no result", "ended"), events.subList(2, 4));
    }

    @Test
    void interruptDoesNotTruncateAReportBeingPrinted() {
        process.setReporter(this::reportNoResult);
        process.end();
        process.interrupt();
        assertEquals(List.of(), events);
    }
}
