package dev.ironwright.reports.document;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.reports.DisabledActionSummary;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.TraceTree;

import java.util.Optional;
import java.util.OptionalInt;

/// A trace with a description of the result that it demonstrates.
///
/// @param verdictLabel the verdict as stored in trace files, such as `violated`
/// @param title a phrase that follows the model's name, such as `violates Agreement`
/// @param detail the violated claim with its arguments, or another explanation; may be empty
/// @param specificationRun the corresponding run of the specification, if a refinement is violated
/// @param loopStartIndex for a lasso, the index of the state to which the last step returns
/// @param claimName the claim or goal that the trace is about, if any
/// @param stall for a stall, where recovery failed and which faults last
/// @param start whether the first state is known to be reachable
public record TitledTrace(
        Trace trace,
        String verdictLabel,
        String title,
        String detail,
        Optional<AbstractRun> specificationRun,
        OptionalInt loopStartIndex,
        Optional<String> claimName,
        Optional<StallMarks> stall,
        Start start) {
    /// The label of a trace that shows a suspected stall, which is not a verdict.
    public static final String SUSPECTED_STALL = "suspected-stall";

    /// What is known of a trace's first state.
    public enum Start {
        /// It is an initial state, or an execution leads to it. A violation is then a real bug.
        REACHABLE,
        /// It satisfies the invariants of an induction, and may be unreachable.
        ARBITRARY;

        /// Returns what can be assumed of a trace with this verdict.
        public static Start of(String verdictLabel) {
            return verdictLabel.equals("not-inductive") ? ARBITRARY : REACHABLE;
        }
    }

    public TitledTrace(Trace trace, String verdictLabel, String title, String detail) {
        this(
                trace,
                verdictLabel,
                title,
                detail,
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                Start.of(verdictLabel));
    }

    /// Returns a copy that is about the named claim or goal.
    public TitledTrace about(String name) {
        return new TitledTrace(
                trace,
                verdictLabel,
                title,
                detail,
                specificationRun,
                loopStartIndex,
                Optional.of(name),
                stall,
                start);
    }

    public TitledTrace withStart(Start newStart) {
        return new TitledTrace(
                trace,
                verdictLabel,
                title,
                detail,
                specificationRun,
                loopStartIndex,
                claimName,
                stall,
                newStart);
    }

    /// Returns the counterexample of a verdict, if it has one.
    public static Optional<TitledTrace> of(Instance instance, Verdict verdict) {
        var callFormatter = CallFormatter.of(instance);
        return switch (verdict) {
            case Verdict.Violated(
                            var claimName,
                            var claimInstance,
                            var trace,
                            var specificationRun) ->
                    Optional.of(
                            new TitledTrace(
                                    trace,
                                    "violated",
                                    "violates " + claimName,
                                    callFormatter.formatCall(claimInstance),
                                    specificationRun,
                                    OptionalInt.empty(),
                                    Optional.of(claimName),
                                    Optional.empty(),
                                    Start.REACHABLE));
            case Verdict.Deadlock(var trace) ->
                    Optional.of(new TitledTrace(trace, "deadlock", "deadlock", ""));
            case Verdict.Failed(var error, var trace) ->
                    trace.map(it ->
                            new TitledTrace(it, "error", "fails with an error", error.what()));
            case Verdict.NotLive(var claimName, var _, var lasso) ->
                    Optional.of(of(claimName, lasso));
            case Verdict.BrokenLink(var claimName, var claimInstance, var _, var _, var trace) ->
                    Optional.of(
                            new TitledTrace(
                                            trace,
                                            "violated",
                                            "violates " + claimName,
                                            callFormatter.formatCall(claimInstance))
                                    .about(claimName));
            case Verdict.Holds _, Verdict.HoldsWithin _, Verdict.Unreached _ -> Optional.empty();
        };
    }

    /// Returns the counterexample of a liveness claim.
    public static TitledTrace of(String claimName, Lasso lasso) {
        int loopStateNumber = TraceTree.displayNumber(lasso.loop());
        var detail =
                lasso.stutters()
                        ? "stays in state %s forever".formatted(loopStateNumber)
                        : "reaches state %s, then repeats a loop of %s forever"
                                .formatted(
                                        loopStateNumber,
                                        formatCount(
                                                lasso.trace().length() - 1L - lasso.loop(),
                                                "step"));
        return new TitledTrace(
                lasso.trace(),
                "liveness",
                "violates " + claimName,
                detail,
                Optional.empty(),
                OptionalInt.of(lasso.loop()),
                Optional.of(claimName),
                Optional.empty(),
                Start.REACHABLE);
    }

    /// Returns the lasso of a stall, or the beginning of a suspected one.
    public static TitledTrace of(Stall stall) {
        var name = stall.claimName();
        var detail = "no fair run recovered from state " + TraceTree.displayNumber(stall.start());
        var plain =
                stall.lasso()
                        .map(it -> of(name, it))
                        .orElseGet(() ->
                                new TitledTrace(
                                        stall.trace(),
                                        SUSPECTED_STALL,
                                        "may violate " + name,
                                        detail));
        return plain.about(name).withStall(StallMarks.of(stall));
    }

    public TitledTrace withStall(StallMarks marks) {
        return new TitledTrace(
                trace,
                verdictLabel,
                title,
                detail,
                specificationRun,
                loopStartIndex,
                claimName,
                Optional.of(marks),
                start);
    }

    /// Returns the trace without the run of a suspected stall, which may leave the bounds.
    public Trace withinBounds() {
        return stall.filter(_ -> loopStartIndex.isEmpty())
                .map(it -> new Trace(trace.initial(), trace.transitions().subList(0, it.start())))
                .orElse(trace);
    }

    /// Returns the trace that comes closest to an unreachable goal.
    public static TitledTrace of(Instance instance, GoalObstacle obstacle) {
        var disabledReasons =
                String.join(
                        "\n",
                        DisabledActionSummary.describeAsLines(instance, obstacle.blockedActions()));
        return new TitledTrace(
                        obstacle.trace(),
                        "unreached",
                        "does not reach " + obstacle.goalName(),
                        disabledReasons)
                .about(obstacle.goalName());
    }

    public static TitledTrace reachingGoal(String goalName, Trace trace) {
        return new TitledTrace(trace, "reached", "reaches " + goalName, "").about(goalName);
    }
}
