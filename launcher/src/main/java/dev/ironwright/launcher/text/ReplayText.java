package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.itf.ItfReplay.Answer;
import dev.ironwright.invariants.itf.ItfReplay.Reason;
import dev.ironwright.invariants.liveness.ChainProgress;
import dev.ironwright.invariants.report.DisabledActions;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.TraceEvent;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// Reports whether a model accepts a stored trace and, if not, where the two diverge.
public final class ReplayText {

    private final String model;
    private final Instance instance;
    private final AnsiStyle style;

    /// @param model as named on the command line
    public ReplayText(String model, Instance instance, AnsiStyle style) {
        this.model = model;
        this.instance = instance;
        this.style = style;
    }

    public List<String> lines(Answer answer) {
        return switch (answer) {
            case Answer.Accepted(var trace) -> {
                var steps = Words.count(trace.length() - 1L, "step");
                var lines = new ArrayList<>(whereabouts(trace));
                lines.addAll(
                        fold(
                                style.good("Accepted: ")
                                        + model
                                        + " allows this trace of "
                                        + steps
                                        + ". "
                                        + end(trace),
                                "  "));
                yield lines;
            }
            case Answer.NoSuchStart(var changes) -> {
                var lines =
                        refused(
                                1,
                                model
                                        + " has no such initial state. The closest one"
                                        + " differs in:");
                lines.addAll(new TraceText(style).changes(changes));
                yield lines;
            }
            case Answer.Refused(var sofar, var event, var reason) ->
                    refused(sofar.length() + 1, event, reason);
        };
    }

    /// Lists the progress of the trace along each liveness proof chain.
    private List<String> whereabouts(Trace trace) {
        var courses = new ChainProgress(instance).along(trace.states());
        if (courses.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("Progress along the liveness proof chains:"));
        lines.addAll(new ChainPositionText(instance, style).lines(courses, 1));
        lines.add("");
        return lines;
    }

    /// Reports whether the last state violates an invariant.
    private String end(Trace trace) {
        return new StateClaims(instance)
                .violation(trace.last())
                .map(broken ->
                        ModelWords.tuple(broken.tuple(), instance) + " is false in the last state.")
                .orElse("The last state satisfies all invariants.");
    }

    private List<String> refused(int state, TraceEvent event, Reason reason) {
        return switch (reason) {
            case Reason.AnotherStep(var instead) -> {
                var steps = instead.stream().map(TraceEvent::words).distinct().toList();
                yield refused(
                        state,
                        "%s does not lead to this state, but %s does."
                                .formatted(told(event), Words.list(steps)));
            }
            case Reason.AnotherState(var nearest, var changes) -> {
                var lines =
                        refused(
                                state,
                                nearest.words()
                                        + " is enabled, but leads to another state. The"
                                        + " trace differs from it in:");
                lines.addAll(new TraceText(style).changes(changes));
                yield lines;
            }
            case Reason.NotEnabled(var disabled) -> {
                var lines = refused(state, told(event) + " is not enabled:");
                DisabledActions.lines(instance, disabled)
                        .forEach(it -> lines.addAll(fold("  " + it, "    ")));
                yield lines;
            }
            case Reason.Unknown() ->
                    refused(state, model + " has no step that matches " + told(event) + ".");
        };
    }

    private static String told(TraceEvent event) {
        return event.words();
    }

    private List<String> refused(int state, String why) {
        var head = style.bad("Not accepted") + " at state " + Words.count(state) + ": ";
        return new ArrayList<>(fold(head + why, "  "));
    }
}
