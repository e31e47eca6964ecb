/// Collects reachable states, from which domains and lemmas are derived. See [StateSample].
///
/// Small instances have many accidental invariants, so `NearbyBounds` supplies other sizes.
/// `StateWalker` takes the explorer's own steps, so every sample is really reachable.
@NullMarked
package dev.ironwright.invariants.induction.sample;

import org.jspecify.annotations.NullMarked;
