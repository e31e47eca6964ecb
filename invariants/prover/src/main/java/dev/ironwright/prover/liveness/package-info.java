/// Proofs of liveness claims from invariants, ranks and the declared fairness.
@NullMarked
package dev.ironwright.prover.liveness;

import org.jspecify.annotations.NullMarked;
