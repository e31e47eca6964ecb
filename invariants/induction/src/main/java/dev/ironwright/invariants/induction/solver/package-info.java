/// Finds counterexamples to induction with an incremental SAT solver. See [Problem].
@NullMarked
package dev.ironwright.invariants.induction.solver;

import org.jspecify.annotations.NullMarked;
