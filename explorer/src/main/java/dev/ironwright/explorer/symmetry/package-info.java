/// Symmetry reduction, which merges states that differ only by a permutation of interchangeable
/// hosts or values. Start at [Symmetry].
///
/// Swaps of adjacent *points* generate all permutations, so only they have lookup tables.
/// `CanonicalStates` sorts the points by the colours of `ColourRefinement`, and breaks ties by
/// the smallest fingerprint. A weak colouring costs time, but not correctness.
/// `UninternedImages` gives direct values the same colours and fingerprints as interned ones,
/// so a class of states has one key whichever slots are direct.
///
/// The reduction is sound only if every step and claim commutes with every permutation, so the
/// declaration is verified. `Equivariance`, in the package `tables`, compares cached steps
/// with their images. Directly evaluated steps are too many, so `SymmetrySampling` selects
/// some for `DirectStepSymmetryCheck`. Whatever was only sampled must be established from its
/// bytecode, or else the result is confirmed without the reduction or is in doubt.
///
/// Each permutation is undone when a trace is built, so counterexamples are real executions.
@NullMarked
package dev.ironwright.explorer.symmetry;

import org.jspecify.annotations.NullMarked;
