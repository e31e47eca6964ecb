/// Finds counterexamples to induction with an incremental SAT solver. See [InductionProblem].
@NullMarked
package dev.ironwright.invariants.induction.solver;

import org.jspecify.annotations.NullMarked;
