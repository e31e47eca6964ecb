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

    public List<String> lines(Answer result) {
        return switch (result) {
            case Answer.Accepted(var trace) -> {
                var steps = Words.count(trace.length() - 1L, "step");
                var lines = new ArrayList<>(chainProgress(trace));
                lines.addAll(
                        fold(
                                style.good("Accepted: ")
                                        + model
                                        + " allows this trace of "
                                        + steps
                                        + ". "
                                        + lastStateSentence(trace),
                                "  "));
                yield lines;
            }
            case Answer.NoSuchStart(var changes) -> {
                var lines =
                        rejection(
                                1,
                                model
                                        + " has no such initial state. The closest one"
                                        + " differs in:");
                lines.addAll(new TraceText(style).changes(changes));
                yield lines;
            }
            case Answer.Refused(var prefix, var event, var reason) ->
                    rejection(prefix.length() + 1, event, reason);
        };
    }

    /// Formats, for each liveness proof chain, the stages of the chain that the trace passes
    /// through.
    private List<String> chainProgress(Trace trace) {
        var histories = new ChainProgress(instance).along(trace.states());
        if (histories.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("Progress along the liveness proof chains:"));
        lines.addAll(new ChainPositionText(instance, style).lines(histories, 1));
        lines.add("");
        return lines;
    }

    /// Returns a sentence that states whether the trace's last state violates an invariant.
    private String lastStateSentence(Trace trace) {
        return new StateClaims(instance)
                .violation(trace.last())
                .map(broken ->
                        ModelWords.tuple(broken.tuple(), instance) + " is false in the last state.")
                .orElse("The last state satisfies all invariants.");
    }

    private List<String> rejection(int state, TraceEvent event, Reason reason) {
        return switch (reason) {
            case Reason.AnotherStep(var matchingSteps) -> {
                var steps = matchingSteps.stream().map(TraceEvent::words).distinct().toList();
                yield rejection(
                        state,
                        "%s does not lead to this state, but %s does."
                                .formatted(describe(event), Words.list(steps)));
            }
            case Reason.AnotherState(var nearestState, var changes) -> {
                var lines =
                        rejection(
                                state,
                                nearestState.words()
                                        + " is enabled, but leads to another state. The"
                                        + " trace differs from it in:");
                lines.addAll(new TraceText(style).changes(changes));
                yield lines;
            }
            case Reason.NotEnabled(var disabled) -> {
                var lines = rejection(state, describe(event) + " is not enabled:");
                DisabledActions.lines(instance, disabled)
                        .forEach(it -> lines.addAll(fold("  " + it, "    ")));
                yield lines;
            }
            case Reason.Unknown() ->
                    rejection(state, model + " has no step that matches " + describe(event) + ".");
        };
    }

    private static String describe(TraceEvent event) {
        return event.words();
    }

    private List<String> rejection(int state, String reason) {
        var head = style.bad("Not accepted") + " at state " + Words.count(state) + ": ";
        return new ArrayList<>(fold(head + reason, "  "));
    }
}
