package dev.ironwright.launcher.text;

import static dev.ironwright.reports.text.LineWrapper.wrap;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.liveness.ProofChainProgress;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.DisabledActionSummary;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.itf.ItfReplay.RejectionReason;
import dev.ironwright.reports.itf.ItfReplay.ReplayResult;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reports whether a model accepts a stored trace and, if not, where the two diverge.
public final class ReplayText {

    private final String modelName;
    private final Instance instance;
    private final AnsiStyle style;

    /// @param modelName as named on the command line
    public ReplayText(String modelName, Instance instance, AnsiStyle style) {
        this.modelName = modelName;
        this.instance = instance;
        this.style = style;
    }

    public List<String> lines(ReplayResult replayResult) {
        return switch (replayResult) {
            case ReplayResult.Accepted(var trace) -> {
                var stepCountText = TextFormat.formatCount(trace.length() - 1L, "step");
                var lines = new ArrayList<>(chainProgressLines(trace));
                lines.addAll(
                        wrap(
                                style.styleSuccess("Accepted: ")
                                        + modelName
                                        + " allows this trace of "
                                        + stepCountText
                                        + ". "
                                        + lastStateSentence(trace),
                                "  "));
                yield lines;
            }
            case ReplayResult.NoMatchingInitialState(var stateDifferences) -> {
                var lines =
                        rejectionLines(
                                1,
                                modelName
                                        + " has no such initial state. The closest one"
                                        + " differs in:");
                lines.addAll(new TraceText(style).formatChanges(stateDifferences));
                yield lines;
            }
            case ReplayResult.Rejected(var acceptedPrefix, var event, var reason) ->
                    rejectionLines(acceptedPrefix.length() + 1, event, reason);
        };
    }

    /// Formats the trace's progress through each proof chain of the model. A proof chain is a
    /// sequence of conditions, each leading to the next, that proves a liveness property.
    private List<String> chainProgressLines(Trace trace) {
        var chainHistories = new ProofChainProgress(instance).historiesAlong(trace.states());
        if (chainHistories.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("Progress along the liveness proof chains:"));
        lines.addAll(new ChainPositionText(instance, style).lines(chainHistories, 1));
        lines.add("");
        return lines;
    }

    /// Returns a sentence that states whether the trace's last state or last step violates a claim.
    private String lastStateSentence(Trace trace) {
        var claims = new StateClaims(instance);
        var states = trace.states();
        return claims.violation(trace.last())
                .map(it -> sentenceFor(it, "state"))
                .or(() ->
                        states.size() < 2
                                ? Optional.empty()
                                : claims.stepViolation(states.get(states.size() - 2), trace.last())
                                        .map(it -> sentenceFor(it, "step")))
                .orElse("The last state satisfies all invariants.");
    }

    private String sentenceFor(StateClaims.Violation violation, String place) {
        return "%s is false in the last %s."
                .formatted(
                        ModelDescriptions.formatClaimInstance(violation.tuple(), instance), place);
    }

    private List<String> rejectionLines(int stateNumber, TraceEvent event, RejectionReason reason) {
        return switch (reason) {
            case RejectionReason.StepMismatch(var matchingSteps) -> {
                var stepDescriptions =
                        matchingSteps.stream().map(TraceEvent::describe).distinct().toList();
                yield rejectionLines(
                        stateNumber,
                        "%s does not lead to this state, but %s does."
                                .formatted(
                                        describe(event), TextFormat.joinWithAnd(stepDescriptions)));
            }
            case RejectionReason.StateMismatch(var nearestEvent, var stateDifferences) -> {
                var lines =
                        rejectionLines(
                                stateNumber,
                                nearestEvent.describe()
                                        + " is enabled, but leads to another state. The"
                                        + " trace differs from it in:");
                lines.addAll(new TraceText(style).formatChanges(stateDifferences));
                yield lines;
            }
            case RejectionReason.NotEnabled(var disabledActions) -> {
                var lines = rejectionLines(stateNumber, describe(event) + " is not enabled:");
                DisabledActionSummary.describeAsLines(instance, disabledActions)
                        .forEach(it -> lines.addAll(wrap("  " + it, "    ")));
                yield lines;
            }
            case RejectionReason.UnknownActionOrHost() ->
                    rejectionLines(
                            stateNumber,
                            modelName + " has no step that matches " + describe(event) + ".");
        };
    }

    private static String describe(TraceEvent event) {
        return event.describe();
    }

    private List<String> rejectionLines(int stateNumber, String reason) {
        var linePrefix =
                style.styleError("Not accepted")
                        + " at state "
                        + TextFormat.formatCount(stateNumber)
                        + ": ";
        return new ArrayList<>(wrap(linePrefix + reason, "  "));
    }
}
