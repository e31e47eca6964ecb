/// Finds states that satisfy all assumptions and from which a step breaks a claim.
/// Start at [CaseSearch].
@NullMarked
package dev.ironwright.invariants.induction.solver;

import org.jspecify.annotations.NullMarked;
