package dev.ironwright.workbench.results;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.liveness.ExecutionChecker;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.workbench.explore.tree.StepMatcher;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;

import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/// Takes the steps of a recorded trace in one version of the model, and checks its claims.
/// Runs model code without a timeout; see [TraceReplays].
final class ReplayRun {
    private final RecordedTrace recorded;
    private final ConfiguredModel subject;
    private final SuccessorGenerator stepper;
    private final StateClaims claims;
    private final StepMatcher matcher;
    private final IntConsumer onStep;
    private Trace trace;
    private Optional<Replay> otherViolation = Optional.empty();

    /// @param onStep receives the number of each step before it is taken
    ReplayRun(RecordedTrace recorded, ConfiguredModel subject, IntConsumer onStep) {
        this.recorded = recorded;
        this.subject = subject;
        this.onStep = onStep;
        stepper = new SuccessorGenerator(subject.instance());
        claims = new StateClaims(subject.instance());
        var oldStart = recorded.tree().initialState();
        matcher =
                new StepMatcher(
                        recorded.origin().actionNames(),
                        oldStart.statesByHost().keySet(),
                        subject.instance());
        var start =
                matcher.closestState(oldStart, stepper.initialStates())
                        .orElseThrow(
                                () -> new IllegalArgumentException("there is no initial state"));
        trace = new Trace(start, List.of());
    }

    /// Returns the trace as it was recorded, or empty if this version behaves differently.
    Optional<DisplayedTrace> restore() {
        for (var step : recorded.tree().steps()) {
            if (!take(step) || !matcher.isSameState(step.stateAfter(), trace.last())) {
                return Optional.empty();
            }
        }
        var caption = recorded.caption();
        var specificationRun =
                caption.outcome() == TraceOutcome.VIOLATED && !isTemporal(recorded.claimName())
                        ? claims.beside(recorded.claimName(), trace)
                        : Optional.<AbstractRun>empty();
        return display(
                new TitledTrace(
                        trace,
                        caption.outcome().verdictName(),
                        caption.title(),
                        caption.detail(),
                        specificationRun,
                        recorded.loopStart(),
                        caption.claimName(),
                        Optional.ofNullable(recorded.stall()),
                        // The replay has begun in an initial state.
                        TitledTrace.Start.REACHABLE));
    }

    Replay replay() {
        try {
            var result = takeSteps();
            return otherViolation
                    .filter(_ -> result.kind() != Replay.Kind.REPRODUCED)
                    .map(it ->
                            new Replay(
                                    it.kind(), result.message() + "; " + it.message(), it.trace()))
                    .orElse(result);
        } catch (MistakeException e) {
            boolean isRepeated = recorded.caption().outcome() == TraceOutcome.MODEL_ERROR;
            return new Replay(
                    isRepeated ? Replay.Kind.REPRODUCED : Replay.Kind.OTHER_FAILURE,
                    "%s after state %s: %s"
                            .formatted(
                                    isRepeated ? "still fails" : "fails",
                                    trace.length(),
                                    e.mistake().what()),
                    DisplayedTrace.of(
                            subject, new Verdict.Failed(e.mistake(), Optional.of(trace))));
        }
    }

    private Replay takeSteps() {
        var violation = checkClaims(trace);
        for (var step : recorded.tree().steps()) {
            if (violation.isPresent()) {
                break;
            }
            var state = trace.last();
            var constraints = claims.leavingOut(state);
            if (!constraints.isEmpty()) {
                return stopped(step, "pruned by the constraint " + constraints.getFirst());
            }
            if (!take(step)) {
                var disabled = stepper.disabledActions(state);
                return stopped(step, matcher.disabledReason(step.event(), state, disabled));
            }
            violation = checkClaims(new Trace(state, List.of(trace.transitions().getLast())));
        }
        return violation.orElseGet(this::checkEnd);
    }

    private boolean take(TraceTree.TraceStep step) {
        onStep.accept(TraceTree.displayNumber(trace.length()));
        var transition = matcher.match(step, stepper.successors(trace.last()));
        transition.ifPresent(it -> trace = trace.then(it));
        return transition.isPresent();
    }

    /// Returns the violation of the recorded claim, and notes the first of any other claim.
    private Optional<Replay> checkClaims(Trace lastStep) {
        for (var violation : claims.violations(lastStep)) {
            var name = violation.property();
            if (isRecordedClaim(name)) {
                return Optional.of(reproduced(name, display(violation)));
            }
            if (otherViolation.isEmpty()) {
                var message = "violates %s at state %s".formatted(name, trace.length());
                otherViolation =
                        Optional.of(
                                new Replay(Replay.Kind.OTHER_FAILURE, message, display(violation)));
            }
        }
        return Optional.empty();
    }

    /// Also accepts any new claim if the recorded one is gone, because it may have been renamed.
    private boolean isRecordedClaim(String name) {
        return isClaimGone()
                ? !recorded.origin().claimNames().contains(name)
                : name.equals(recorded.claimName());
    }

    private boolean isClaimGone() {
        return !recorded.claimName().isEmpty()
                && subject.instance().model().claim(recorded.claimName()).isEmpty();
    }

    private boolean isTemporal(String claimName) {
        return ClaimKind.of(subject.instance().model(), claimName).isLiveness();
    }

    private Replay checkEnd() {
        if (recorded.loopStart().isPresent()) {
            return checkLoop(recorded.loopStart().getAsInt());
        }
        if (!recorded.claimName().isEmpty()) {
            return !isClaimGone() && isTemporal(recorded.claimName())
                    ? inconclusive(
                            "is still possible; only a search can check " + recorded.claimName(),
                            "")
                    : notViolated();
        }
        // This evaluates the last state's actions, and thereby repeats an error in one of them.
        boolean isDeadlock = new ExecutionChecker(subject.instance()).isDeadlock(trace.last());
        if (recorded.caption().outcome() == TraceOutcome.MODEL_ERROR) {
            var _ = claims.goalsMet(trace.last());
            return inconclusive("replays without the error", "");
        }
        return isDeadlock
                ? new Replay(
                        Replay.Kind.REPRODUCED,
                        "still deadlocks",
                        DisplayedTrace.of(subject, new Verdict.Deadlock(trace)))
                : inconclusive("no longer deadlocks", "");
    }

    private Replay checkLoop(int loopStart) {
        if (!trace.states().get(loopStart).equals(trace.last())) {
            return inconclusive(
                    "no longer loops back to state " + TraceTree.displayNumber(loopStart), "");
        }
        if (!claims.admits(trace.last())) {
            return inconclusive("ends in a state that a constraint prunes", "");
        }
        var lasso = new Lasso(trace, loopStart, List.of());
        var checker = new ExecutionChecker(subject.instance());
        Optional<String> firstExclusion = Optional.empty();
        for (var claim : subject.instance().model().claims()) {
            if (isRecordedClaim(claim.name()) && isTemporal(claim.name())) {
                var exclusion = exclusionOf(lasso, claim, checker);
                if (exclusion.isEmpty() && checker.refutes(lasso, claim)) {
                    var titled = TitledTrace.of(claim.name(), lasso);
                    var marks = recorded.stall();
                    return reproduced(
                            claim.name(),
                            display(marks == null ? titled : titled.withStall(marks)));
                }
                firstExclusion = firstExclusion.or(() -> exclusion);
            }
        }
        return firstExclusion.map(it -> inconclusive(it, "")).orElseGet(this::notViolated);
    }

    /// Returns the reason why a claim does not apply to a lasso, if there is one.
    private static Optional<String> exclusionOf(
            Lasso lasso, ClaimType claim, ExecutionChecker checker) {
        return checker.violatedFairness(lasso, claim)
                .map("is now unfair: excluded by "::concat)
                .or(() ->
                        checker.violatedAssumption(lasso, claim)
                                .map("is now excluded by the assumption "::concat));
    }

    private Replay reproduced(String claimName, Optional<DisplayedTrace> counterexample) {
        var verb = isClaimGone() ? "now violates " : "still violates ";
        return new Replay(Replay.Kind.REPRODUCED, verb + claimName, counterexample);
    }

    private Replay notViolated() {
        return inconclusive(
                isClaimGone()
                        ? "is still possible, but the claim " + recorded.claimName() + " is gone"
                        : "no longer violates " + recorded.claimName(),
                "");
    }

    private Replay stopped(TraceTree.TraceStep step, String reason) {
        return inconclusive(
                "stopped before state %s: %s"
                        .formatted(TraceTree.displayNumber(trace.length()), reason),
                step.event().describe() + " is no longer possible. ");
    }

    private Replay inconclusive(String message, String detail) {
        var titled =
                new TitledTrace(
                        trace,
                        TraceOutcome.INCONCLUSIVE.verdictName(),
                        "replay " + message,
                        detail + "A replay checks only this execution.");
        return new Replay(Replay.Kind.INCONCLUSIVE, message, display(titled));
    }

    private Optional<DisplayedTrace> display(StateClaims.Violation violation) {
        var name = violation.property();
        return DisplayedTrace.of(
                subject,
                new Verdict.Violated(name, violation.tuple(), trace, claims.beside(name, trace)));
    }

    private Optional<DisplayedTrace> display(TitledTrace titled) {
        return Optional.of(DisplayedTrace.of(subject, titled));
    }
}
