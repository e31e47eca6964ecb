/// Finds counterexamples to induction with an incremental SAT solver. See [InductionProblem].
///
/// `StepEncoding` gives each fact a variable before the step and a literal after it. A
/// `SolverQuery` selects its hypothesis, conclusion and actions by assumptions, so
/// `StepSolver` keeps its learned clauses between queries, and an unsatisfiable core names the
/// invariants that a proof used.
@NullMarked
package dev.ironwright.invariants.induction.solver;

import org.jspecify.annotations.NullMarked;
