/// Infers lemmas that make properties inductive. See [InvariantInferrer].
@NullMarked
package dev.ironwright.invariants.induction.inference;

import org.jspecify.annotations.NullMarked;
