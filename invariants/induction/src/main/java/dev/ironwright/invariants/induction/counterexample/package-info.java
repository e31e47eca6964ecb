/// What a counterexample to induction shows: its relevant parts, and whether a reachable state is like it.
/// Start at [Counterexample].
@NullMarked
package dev.ironwright.invariants.induction.counterexample;

import org.jspecify.annotations.NullMarked;
