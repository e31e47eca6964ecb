package dev.ironwright.explorer;

import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;

/// The outcome of model checking. A search that stops early never yields [Holds].
public sealed interface Verdict {

    /// Every state within the bounds was explored and every claim is true, except possibly the
    /// [Report#uncheckedClaims].
    record Holds() implements Verdict {}

    /// A limit stopped the search before any violation was found. The result covers only
    /// executions of up to `depth` states.
    ///
    /// @param depth the number of completely explored levels, possibly 0
    /// @param unreached the goals not reached so far, which may still be reachable
    record HoldsWithin(Limit limit, int depth, List<String> unreached) implements Verdict {}

    /// A safety property is violated at the end of the trace.
    ///
    /// @param property the name of the violated claim
    /// @param tuple the claim instantiated with the violating values
    /// @param beside for a refinement, the specification's behaviour up to the step that it
    ///   cannot match
    record Violated(String property, Claim tuple, Trace trace, Optional<AbstractRun> beside)
            implements Verdict {

        /// Creates a violation of a claim that is not a refinement.
        public Violated(String propertyName, Claim violatedClaim, Trace trace) {
            this(propertyName, violatedClaim, trace, Optional.empty());
        }
    }

    /// A liveness property is violated by a fair, infinite execution.
    ///
    /// @param tuple the claim instantiated with the values at the end of the lasso
    record NotLive(String property, Claim tuple, Lasso lasso) implements Verdict {}

    /// A link in a liveness proof chain is invalid. The liveness property itself may still
    /// hold.
    ///
    /// @param tuple the claim instantiated with the values at the end of the trace
    /// @param link the name of the invalid link
    /// @param why the reason why it is invalid
    /// @param trace an execution that demonstrates the failure
    record BrokenLink(String property, Claim tuple, String link, String why, Trace trace)
            implements Verdict {}

    /// The trace ends in a deadlock: no action is enabled, and the model does not declare the
    /// state final.
    record Deadlock(Trace trace) implements Verdict {}

    /// The search was exhaustive within the bounds, but no state satisfied these reachability
    /// goals.
    record Unreached(List<String> goals) implements Verdict {}

    /// The check failed because of an error in the model's code. The trace, if present, leads
    /// to the state in which it occurred.
    record Failed(Mistake mistake, Optional<Trace> trace) implements Verdict {}

    /// The reason why a search is incomplete.
    enum Limit {
        DEPTH,
        STATES,
        TIME,
        MEMORY,
        /// States could not be written to disk.
        DISK,
        /// The search was stopped through [Control#stop].
        CANCELLED,
        /// A liveness result depends on a constraint, a step constraint or the last clock tick.
        CONSTRAINT,
        /// The model has liveness claims, which symbolic search does not check.
        UNSUPPORTED
    }

    /// The verdict's name in reports and on the command line, such as `holds-within`.
    default String label() {
        return switch (this) {
            case Holds _ -> "holds";
            case HoldsWithin _ -> "holds-within";
            case Violated _ -> "violated";
            case NotLive _, BrokenLink _ -> "liveness";
            case Deadlock _ -> "deadlock";
            case Unreached _ -> "unreached";
            case Failed _ -> "error";
        };
    }

    /// Returns the trace that demonstrates this verdict, if any.
    default Optional<Trace> counterexample() {
        return switch (this) {
            case Violated(var _, var _, var trace, var _) -> Optional.of(trace);
            case NotLive(var _, var _, var lasso) -> Optional.of(lasso.trace());
            case BrokenLink(var _, var _, var _, var _, var trace) -> Optional.of(trace);
            case Deadlock(var trace) -> Optional.of(trace);
            case Failed(var _, var trace) -> trace;
            case Holds _, HoldsWithin _, Unreached _ -> Optional.empty();
        };
    }
}
