/// Decides proof obligations with Z3. [Z3] is the only class that refers to the solver's API.
///
/// `ObligationSolver` tries each `Tactic` in turn, and splits the query into `GoalCases`.
/// `QuorumTactics` and `ListTactics` add tactics only for the queries that need them. A tactic
/// may withhold facts, but must never add a false one, and only "unsatisfiable" counts as a
/// proof. Limits count Z3's work instead of time, so results are reproducible.
/// [SessionAnswers] keeps reproducible answers between the proofs of `--watch` or the window.
///
/// `ModelFinder` searches for counterexamples. It is not trusted, because they are replayed.
@NullMarked
package dev.ironwright.prover.solver;

import org.jspecify.annotations.NullMarked;
