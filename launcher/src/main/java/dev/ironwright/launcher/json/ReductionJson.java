package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.reduction.IoEvent;
import dev.ironwright.invariants.reduction.IoEventLog;
import dev.ironwright.invariants.reduction.LiptonReduction.ReducedLog;
import dev.ironwright.invariants.reduction.ReductionViolation;

import java.util.List;

/// The output of `reduce --format json`.
///
/// @param file This is the input file.
/// @param verdict The verdict is `reduced`, which adds `moves` and `steps`, or `refused`,
///     which adds the violated rule and the two conflicting events.
/// @param events These are the events, in their original order.
public record ReductionJson(String file, String verdict, List<EventJson> events, Result result) {

    sealed interface Result extends Json.InlinedSection {}

    /// @param moves These moves bring the events of each step together.
    /// @param steps These are the resulting atomic steps, in order.
    record Reordering(List<EventMove> moves, List<AtomicStep> steps) implements Result {}

    /// The move of one event past others.
    ///
    /// @param event This event moves.
    /// @param direction The event moves `left` to an earlier position, or `right` to a later
    ///     one.
    /// @param past The event moves past these events.
    record EventMove(EventJson event, String direction, List<EventJson> past) {}

    /// One atomic step of a host.
    ///
    /// @param host This host takes the step.
    /// @param step This is the number of the host's step.
    /// @param events The step consists of these events.
    record AtomicStep(String host, int step, List<EventJson> events) {}

    /// @param rule The log violates this rule, as `--expect refused:RULE` names it.
    /// @param first This is the first of the conflicting events.
    /// @param firstPosition This is its position among the events, counted from 1.
    /// @param second This is the second of the conflicting events.
    /// @param secondPosition This is its position among the events, counted from 1.
    record RuleViolation(
            String rule,
            EventJson first,
            @SerializedName("firstPlace") int firstPosition,
            EventJson second,
            @SerializedName("secondPlace") int secondPosition)
            implements Result {}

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
