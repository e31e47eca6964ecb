/// Learns lemmas that separate a counterexample to induction from sampled states, and prints them.
@NullMarked
package dev.ironwright.invariants.induction.learner;

import org.jspecify.annotations.NullMarked;
