/// Proofs of liveness claims from invariants, ranks and the declared fairness.
///
/// Start at `LivenessProof`, which selects the rule for a claim:
///
/// - `SuffixProof` assumes a fair behaviour that violates the claim. It guesses and proves
///   facts about a `Suffix`, until no reachable state has them all.
/// - `ChainProof` applies WF1 to the link at an arbitrary position of a chain.
/// - `ComposedProof` follows a claim's annotations. All its lemmas and assumptions hold on one
///   common suffix, so it needs only implication and the `ProgressRule`.
/// - `TimedProof` and `DeadlineRule` prove time bounds.
///
/// Every rule reduces to `Queries` about one state or one step, so the solver needs no
/// temporal logic. The rules are trusted, and incomplete.
///
/// The translation may add steps. A fact must therefore hold for every *possible* step, but
/// only a *certain* step counts as enabled. `SymbolicFairness` keeps that distinction.
@NullMarked
package dev.ironwright.prover.liveness;

import org.jspecify.annotations.NullMarked;
