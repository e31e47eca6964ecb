package dev.ironwright.prover.lemmas;

import dev.ironwright.prover.validation.SolverCounterexample;

import java.util.Optional;

/// An obligation of a claim, with a counterexample that no lemma excludes.
public record Obstacle(ObligationName obligation, Optional<SolverCounterexample> counterexample) {}
