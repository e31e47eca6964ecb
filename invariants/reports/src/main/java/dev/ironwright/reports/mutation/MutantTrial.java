package dev.ironwright.reports.mutation;

import dev.ironwright.protocols.mutator.Mutant;

/// A mutant of a model and the result of checking it.
public record MutantTrial(Mutant mutant, MutantOutcome outcome) {}
