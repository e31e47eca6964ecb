package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.invariants.induction.formula.FactTable;

import java.util.BitSet;

/// A state, as the ids of its facts in a table.
record FactState(FactTable facts, BitSet factIds) {}
