/// Proves a model's claims for all values of its bounds. [Prover] is the entry point, and
/// `ProofRun` has the stages of one attempt.
///
/// 1. `TranslatedModel` evaluates the Java source to formulas. The packages `source`,
///    `library`, `value` and `system` do that work, and `logic` has the terms.
/// 2. The package `validation` compares the formulas with the compiled model.
/// 3. `ProofSearch` chooses the order and the premises of the safety claims. `Obligations`
///    states each query, and the package `solver` decides it.
/// 4. `LivenessRun` proves the liveness claims from those invariants.
/// 5. After a failure, `FailureAnalysis` and `CounterexampleSearch` explain it, or
///    `LemmaProofRun` searches for lemmas and starts again.
///
/// ## Soundness
///
/// A claim is either inductive, assuming the other claims before the step, or implied by
/// others in the same state. Implications form no cycle. A proved obligation counts only while
/// all its premises do (`Discharges`), so dropping a lemma or a guess reopens what assumed it.
/// The absence of errors is an obligation too, because the formula of a step that throws means
/// nothing.
///
/// The translation and Z3 are trusted. Samples, guesses, found lemmas and counterexamples are
/// not: they can lose a proof, but cannot produce one.
@NullMarked
package dev.ironwright.prover;

import org.jspecify.annotations.NullMarked;
