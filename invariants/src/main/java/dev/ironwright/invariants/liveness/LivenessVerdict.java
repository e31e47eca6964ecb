package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Claim;

/// The verdict for one liveness claim.
public sealed interface LivenessVerdict {

    /// Every fair behaviour satisfies the liveness claim.
    record Holds() implements LivenessVerdict {}

    /// A fair behaviour violates the liveness claim.
    ///
    /// @param tuple the claim's record, instantiated in the state where the lasso's cycle
    ///   begins
    record Violated(Claim tuple, Lasso lasso) implements LivenessVerdict {}

    /// The liveness claim holds, but a link of its proof chain is invalid.
    ///
    /// @param tuple the claim's record, instantiated in the initial state
    record Broken(Claim tuple, LinkReport link) implements LivenessVerdict {}

    /// A limit was reached before the liveness claim was decided.
    record Undecided(Verdict.Limit limit) implements LivenessVerdict {}

    /// Its name in reports.
    default String label() {
        return switch (this) {
            case Holds _ -> "holds";
            case Violated _ -> "liveness";
            case Broken _ -> "broken-chain";
            case Undecided _ -> "undecided";
        };
    }
}
