package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.reduction.IoEvent;
import dev.ironwright.invariants.reduction.IoEventLog;
import dev.ironwright.invariants.reduction.LiptonReduction.ReducedLog;
import dev.ironwright.invariants.reduction.ReductionViolation;

import java.util.List;

/// The output of `reduce --format json`.
public record ReductionJson(
        String file, String verdict, List<EventJson> events, Json.InlinedSection result) {

    record Reordering(List<EventMove> moves, List<AtomicStep> steps)
            implements Json.InlinedSection {}

    record EventMove(EventJson event, String direction, List<EventJson> past) {}

    record AtomicStep(String host, int step, List<EventJson> events) {}

    record RuleViolation(
            String rule,
            EventJson first,
            @SerializedName("firstPlace") int firstPosition,
            EventJson second,
            @SerializedName("secondPlace") int secondPosition)
            implements Json.InlinedSection {}

    /// Returns the output for a log that was reordered into atomic steps.
    public static ReductionJson of(String fileName, IoEventLog eventLog, ReducedLog reduction) {
        var eventMoves =
                Json.mapToList(
                        reduction.eventMoves(),
                        it ->
                                new EventMove(
                                        EventJson.of(it.event()),
                                        it.direction(),
                                        eventsToJson(it.passedEvents())));
        var atomicSteps =
                Json.mapToList(
                        reduction.atomicSteps(),
                        it ->
                                new AtomicStep(
                                        it.host(), it.stepNumber(), eventsToJson(it.events())));
        return new ReductionJson(
                fileName,
                "reduced",
                eventsToJson(eventLog.events()),
                new Reordering(eventMoves, atomicSteps));
    }

    /// Returns the output for a log that violates the reduction obligation.
    public static ReductionJson of(
            String fileName, IoEventLog eventLog, ReductionViolation violation) {
        return new ReductionJson(
                fileName,
                "refused",
                eventsToJson(eventLog.events()),
                new RuleViolation(
                        violation.rule().label(),
                        EventJson.of(violation.firstEvent()),
                        violation.firstEventIndex() + 1,
                        EventJson.of(violation.secondEvent()),
                        violation.secondEventIndex() + 1));
    }

    private static List<EventJson> eventsToJson(List<IoEvent> events) {
        return Json.mapToList(events, EventJson::of);
    }
}
