/// Compares the translation with the compiled model, in states that the explorer reaches.
///
/// `Samples` holds states at several sizes. `StateEncoder` gives the uninterpreted functions
/// their values in such a state, and `RealCalls` runs opaque code where a formula needs its
/// result. `TranslationValidator` can then evaluate every formula without a solver, and
/// compare it with Java. Start there. `LivenessValidator`, `ContractTests` and
/// `DefinitionValidator` do the same for fairness, contracts and unfolded code.
///
/// Those samples stay near the default bounds. `ProofAudit` therefore also tests the finished
/// theorem, in states with numbers next to the constants of the source.
///
/// In the other direction, `CounterexampleReader` decodes a solver's model and replays it in
/// the compiled code. All of this can reject a proof, but never adds a premise to one.
@NullMarked
package dev.ironwright.prover.validation;

import org.jspecify.annotations.NullMarked;
