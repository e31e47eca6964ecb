package dev.ironwright.launcher.json;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.reduction.EventLog;
import dev.ironwright.invariants.reduction.IoEvent;
import dev.ironwright.invariants.reduction.LiptonReduction.Reduced;
import dev.ironwright.invariants.reduction.ReductionViolation;

import java.util.List;

/// The output of `reduce --format json`.
public record ReductionJson(
        String file, String verdict, List<EventJson> events, Json.Section result) {

    record Reordering(List<Move> moves, List<AtomicStep> steps) implements Json.Section {}

    record Move(EventJson event, String direction, List<EventJson> past) {}

    record AtomicStep(String host, int step, List<EventJson> events) {}

    record Violation(
            String rule,
            EventJson first,
            @SerializedName("firstPlace") int firstPosition,
            EventJson second,
            @SerializedName("secondPlace") int secondPosition)
            implements Json.Section {}

    /// Returns the output for a log that was reordered into atomic steps.
    public static ReductionJson of(String file, EventLog log, Reduced reduced) {
        var moves =
                Json.list(
                        reduced.moves(),
                        it ->
                                new Move(
                                        EventJson.of(it.event()),
                                        it.direction(),
                                        convert(it.past())));
        var steps =
                Json.list(
                        reduced.steps(),
                        it -> new AtomicStep(it.host(), it.step(), convert(it.events())));
        return new ReductionJson(
                file, "reduced", convert(log.events()), new Reordering(moves, steps));
    }

    /// Returns the output for a log that violates the reduction obligation.
    public static ReductionJson of(String file, EventLog log, ReductionViolation violation) {
        return new ReductionJson(
                file,
                "refused",
                convert(log.events()),
                new Violation(
                        violation.rule().label(),
                        EventJson.of(violation.first()),
                        violation.place() + 1,
                        EventJson.of(violation.second()),
                        violation.otherPlace() + 1));
    }

    private static List<EventJson> convert(List<IoEvent> events) {
        return Json.list(events, EventJson::of);
    }
}
