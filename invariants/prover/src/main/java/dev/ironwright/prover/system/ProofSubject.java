package dev.ironwright.prover.system;

/// What an obligation concerns: a property, or the model, whose code must not fail.
public sealed interface ProofSubject permits Property, SymbolicModel {}
