/// The `prove` operation. [ProofAttempt] runs the prover, and [ProofDocument] reports the result.
///
/// `SearchingProof` compiles found lemmas into copies of the model, as the `LemmaPolicy`
/// allows, and `SavedLemmas` finds those that are already in its source. `ProofDoubts` decides
/// what puts a success in doubt. Each class whose name ends in `Section` writes one part of
/// the report.
@NullMarked
package dev.ironwright.operations.prove;

import org.jspecify.annotations.NullMarked;
