package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.Trace;

/// The result of checking whether a counterexample to induction is reachable.
public sealed interface ReachabilityResult {

    /// The counterexample is reachable, so the protocol really violates an invariant.
    ///
    /// @param trace a path from an initial state to the violation
    record Reachable(Trace trace) implements ReachabilityResult {}

    /// The counterexample is unreachable within the bounds, so the invariants need
    /// strengthening.
    ///
    /// @param exploredStateCount the number of states explored
    record Unreachable(long exploredStateCount) implements ReachabilityResult {}

    /// The search stopped before it determined whether the counterexample is reachable.
    ///
    /// @param reason the reason for stopping
    record Unknown(String reason) implements ReachabilityResult {}

    /// The label in reports: `reachable`, `unreachable` or `unknown`.
    default String label() {
        return switch (this) {
            case Reachable _ -> "reachable";
            case Unreachable _ -> "unreachable";
            case Unknown _ -> "unknown";
        };
    }
}
