package dev.ironwright.invariants.induction.inference;

import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.function.Predicate;

/// A proof for all bounds that inferred lemmas must complete.
///
/// @param covers tests whether the proof includes the bounds of an instance
/// @param nearbyInstances covered instances at which lemmas may be inferred
/// @param largeInstances covered instances, which are not used
/// @param isProvedWith attempts the proof, on the caller's thread
/// @deprecated the prover searches for lemmas itself
@Deprecated
public record ProofTarget(
        Predicate<Instance> covers,
        List<Instance> nearbyInstances,
        List<Instance> largeInstances,
        Predicate<List<InferenceOutcome.InferredLemma>> isProvedWith) {}
