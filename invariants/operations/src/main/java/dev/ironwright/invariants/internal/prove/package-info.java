/// The `prove` operation. [ProofAttempt] runs the prover, and [ProofDocument] reports the result.
@NullMarked
package dev.ironwright.invariants.internal.prove;

import org.jspecify.annotations.NullMarked;
