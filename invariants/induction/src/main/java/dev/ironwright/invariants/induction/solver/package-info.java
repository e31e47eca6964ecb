/// Uses the Choco constraint solver to find counterexamples to induction. See [CaseSearch].
@NullMarked
package dev.ironwright.invariants.induction.solver;

import org.jspecify.annotations.NullMarked;
