/// The `prove` operation. [ProofAttempt] runs the prover, and [ProofDocument] reports the result.
@NullMarked
package dev.ironwright.operations.prove;

import org.jspecify.annotations.NullMarked;
