package dev.ironwright.invariants.mutation;

import dev.ironwright.protocols.mutator.Mutant;

/// A mutant and what became of it.
public record Trial(Mutant mutant, MutantOutcome fate) {}
