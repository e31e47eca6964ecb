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
    /// @param claimInstance the claim's record, instantiated in the state where the lasso's cycle
    ///   begins
    record Violated(Claim claimInstance, Lasso lasso) implements LivenessVerdict {}

    /// The liveness claim holds, but a link of its proof chain is invalid.
    ///
    /// @param claimInstance the claim's record, instantiated in the initial state
    record BrokenProofChain(Claim claimInstance, ProofLinkReport invalidLink)
            implements LivenessVerdict {}

    /// A limit was reached before the liveness claim was decided.
    record Undecided(Verdict.Limit limit) implements LivenessVerdict {}

    /// Its name in reports.
    default String label() {
        return switch (this) {
            case Holds _ -> "holds";
            case Violated _ -> "liveness";
            case BrokenProofChain _ -> "broken-chain";
            case Undecided _ -> "undecided";
        };
    }
}
