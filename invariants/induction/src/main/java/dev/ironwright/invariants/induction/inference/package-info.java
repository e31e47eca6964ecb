/// Infers lemmas that make properties inductive. See [InvariantInferrer].
///
/// `InvariantStrengthening` is the main loop. It excludes each counterexample to induction
/// with a new lemma. If no lemma of the language can, it treats the successor as reachable,
/// and withdraws the lemmas that this violates. If that refutes a property, inference starts
/// again with a richer language. `LemmaGeneralizer` continues on larger instances, and
/// `LemmaPruning` removes what the proof does not need.
///
/// Samples only suggest lemmas. The solver proves every lemma on which a property rests
/// (`ProofClosure`), so soundness does not depend on them.
@NullMarked
package dev.ironwright.invariants.induction.inference;

import org.jspecify.annotations.NullMarked;
