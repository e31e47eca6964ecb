/// Collects reachable states, from which domains and lemmas are derived. See [Sample].
@NullMarked
package dev.ironwright.invariants.induction.sample;

import org.jspecify.annotations.NullMarked;
