package dev.ironwright.reports.text;

import static dev.ironwright.reports.TextFormat.formatCount;
import static dev.ironwright.reports.text.LineWrapper.wrap;

import dev.ironwright.invariants.reduction.IoEvent;
import dev.ironwright.invariants.reduction.IoEventLog;
import dev.ironwright.invariants.reduction.LiptonReduction.AtomicStep;
import dev.ironwright.invariants.reduction.LiptonReduction.ReducedLog;
import dev.ironwright.invariants.reduction.ReductionViolation;

import java.util.ArrayList;
import java.util.List;

/// Formats a Lipton reduction: a log of interleaved sends and receives, the swaps of commuting
/// events, and the resulting atomic steps.
public record LiptonReductionText(AnsiStyle style) {

    public List<String> formatLines(IoEventLog eventLog, ReducedLog reduction) {
        var lines = new ArrayList<String>();
        lines.add("Interleaved events:");
        for (int i = 0; i < eventLog.events().size(); i++) {
            lines.addAll(
                    wrap(
                            "%4s  ".formatted(i + 1),
                            "",
                            List.of(describeEvent(eventLog.events().get(i)))));
        }
        lines.add("");
        lines.add(
                reduction.eventMoves().isEmpty()
                        ? "Every step is already atomic."
                        : "Commuting events are reordered:");
        for (var eventMove : reduction.eventMoves()) {
            var passedEventNumbers =
                    eventMove.passedEvents().stream()
                            .map(it -> String.valueOf(eventNumber(it, eventLog)))
                            .toList();
            lines.addAll(
                    wrap(
                            "%4s  %s moves %s, past "
                                    .formatted(
                                            eventNumber(eventMove.event(), eventLog),
                                            describeEvent(eventMove.event()),
                                            eventMove.direction()),
                            ", ",
                            passedEventNumbers));
        }
        lines.add("");
        lines.add("The same run in atomic steps:");
        for (int i = 0; i < reduction.atomicSteps().size(); i++) {
            lines.addAll(formatAtomicStep(i + 1, reduction.atomicSteps().get(i)));
        }
        return lines;
    }

    private List<String> formatAtomicStep(int stepNumber, AtomicStep step) {
        var eventTexts = step.events().stream().map(IoEvent::description).toList();
        var prefix =
                "%4s  %s "
                        .formatted(stepNumber, style.bold(step.host() + " #" + step.stepNumber()));
        return wrap(prefix, ", ", eventTexts);
    }

    private String describeEvent(IoEvent event) {
        return style.bold(event.host() + " #" + event.stepNumber()) + " " + event.description();
    }

    private static int eventNumber(IoEvent event, IoEventLog eventLog) {
        return eventLog.events().indexOf(event) + 1;
    }

    /// Describes the events that violate a precondition of the reduction.
    public List<String> formatLines(ReductionViolation violation) {
        var lines =
                new ArrayList<>(
                        wrap(
                                style.styleError("Refused: ")
                                        + violation.rule().description()
                                        + ".",
                                "  "));
        lines.addAll(
                wrap(
                        "%4s  ".formatted(violation.firstEventIndex() + 1),
                        "",
                        List.of(describeEvent(violation.firstEvent()))));
        if (violation.secondEventIndex() != violation.firstEventIndex()) {
            lines.addAll(
                    wrap(
                            "%4s  ".formatted(violation.secondEventIndex() + 1),
                            "",
                            List.of(describeEvent(violation.secondEvent()))));
        }
        return lines;
    }

    /// Summarises a successful reduction.
    public String summarySentence(IoEventLog eventLog, ReducedLog reduction) {
        return style.styleSuccess("Reduced: ")
                + formatCount(eventLog.events().size(), "event")
                + ", "
                + formatCount(reduction.eventMoves().size(), "move")
                + ", "
                + formatCount(reduction.atomicSteps().size(), "atomic step")
                + "; the order of events on each host is unchanged.";
    }
}
