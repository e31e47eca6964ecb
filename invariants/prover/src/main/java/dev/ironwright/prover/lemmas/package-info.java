/// Searches for the lemmas that a proof lacks. Start at `LemmaSearch`.
///
/// The search grows a `ProofGraph` backwards from the claims:
///
/// 1. `Scope` compiles the prover's formulas to a `Circuit` over small states, in which
///    `CircuitSolver` finds a counterexample to an obligation.
/// 2. `PremiseSearch` tries to exclude it with a known lemma. Otherwise the learner of the
///    induction module proposes a new one that holds in all states of `LemmaSampler`.
/// 3. The new lemma gets obligations of its own. `Backtracking` sets it aside if they need
///    many costly lemmas.
/// 4. `ProofSource` prints the lemmas with their premises. `ObligationRepair` works on the
///    obligations that Z3 then leaves open.
///
/// False lemmas that survive the samples cause most of the wasted work, so the walks restart
/// from `RareStates` and use large `SampleSizes`. Nothing here is trusted: the result is
/// source code, which the prover checks.
@NullMarked
package dev.ironwright.prover.lemmas;

import org.jspecify.annotations.NullMarked;
