package dev.ironwright.invariants.liveness;

import java.util.BitSet;

/// The acceptance condition for a liveness counterexample: the behaviour reaches `from`, stays
/// in `within` forever, and visits `visiting` infinitely often. `from` is a subset of `within`.
record ViolationPattern(BitSet from, BitSet within, BitSet visiting) {}
