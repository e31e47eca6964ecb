package dev.ironwright.invariants.liveness;

import java.util.BitSet;

/// The acceptance condition for a liveness counterexample: the behaviour reaches
/// `triggerStates`, stays in `allowedStates` forever, and visits `acceptingStates` infinitely
/// often. `triggerStates` is a subset of `allowedStates`.
record ViolationPattern(BitSet triggerStates, BitSet allowedStates, BitSet acceptingStates) {}
