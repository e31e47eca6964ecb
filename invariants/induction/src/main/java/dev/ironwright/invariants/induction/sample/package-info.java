/// Collects reachable states, from which domains and lemmas are derived. See [StateSample].
@NullMarked
package dev.ironwright.invariants.induction.sample;

import org.jspecify.annotations.NullMarked;
