package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.Words.count;
import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import dev.ironwright.invariants.reduction.EventLog;
import dev.ironwright.invariants.reduction.IoEvent;
import dev.ironwright.invariants.reduction.LiptonReduction.AtomicStep;
import dev.ironwright.invariants.reduction.LiptonReduction.Reduced;
import dev.ironwright.invariants.reduction.ReductionViolation;

import java.util.ArrayList;
import java.util.List;

/// Formats a Lipton reduction: a log of interleaved sends and receives, the swaps of commuting
/// events, and the resulting atomic steps.
public record ReductionText(AnsiStyle style) {

    public List<String> lines(EventLog log, Reduced reduction) {
        var lines = new ArrayList<String>();
        lines.add("Interleaved events:");
        for (int i = 0; i < log.events().size(); i++) {
            lines.addAll(
                    fold(
                            "%4d  ".formatted(i + 1),
                            "",
                            List.of(describeEvent(log.events().get(i)))));
        }
        lines.add("");
        lines.add(
                reduction.moves().isEmpty()
                        ? "Every step is already atomic."
                        : "Commuting events are reordered:");
        for (var move : reduction.moves()) {
            var passedEventNumbers =
                    move.past().stream().map(it -> String.valueOf(number(it, log))).toList();
            lines.addAll(
                    fold(
                            "%4d  %s moves %s, past "
                                    .formatted(
                                            number(move.event(), log),
                                            describeEvent(move.event()),
                                            move.direction()),
                            ", ",
                            passedEventNumbers));
        }
        lines.add("");
        lines.add("The same run in atomic steps:");
        for (int i = 0; i < reduction.steps().size(); i++) {
            lines.addAll(step(i + 1, reduction.steps().get(i)));
        }
        return lines;
    }

    private List<String> step(int number, AtomicStep step) {
        var events = step.events().stream().map(IoEvent::words).toList();
        var prefix = "%4d  %s ".formatted(number, style.strong(step.host() + " #" + step.step()));
        return fold(prefix, ", ", events);
    }

    private String describeEvent(IoEvent event) {
        return style.strong(event.host() + " #" + event.step()) + " " + event.words();
    }

    private static int number(IoEvent event, EventLog log) {
        return log.events().indexOf(event) + 1;
    }

    /// Describes the events that violate a precondition of the reduction.
    public List<String> lines(ReductionViolation violation) {
        var lines =
                new ArrayList<>(
                        fold(style.bad("Refused: ") + violation.rule().words() + ".", "  "));
        lines.addAll(
                fold(
                        "%4d  ".formatted(violation.place() + 1),
                        "",
                        List.of(describeEvent(violation.first()))));
        if (violation.otherPlace() != violation.place()) {
            lines.addAll(
                    fold(
                            "%4d  ".formatted(violation.otherPlace() + 1),
                            "",
                            List.of(describeEvent(violation.second()))));
        }
        return lines;
    }

    /// Summarises a successful reduction.
    public String sentence(EventLog log, Reduced reduction) {
        return style.good("Reduced: ")
                + count(log.events().size(), "event")
                + ", "
                + count(reduction.moves().size(), "move")
                + ", "
                + count(reduction.steps().size(), "atomic step")
                + "; the order of events on each host is unchanged.";
    }
}
