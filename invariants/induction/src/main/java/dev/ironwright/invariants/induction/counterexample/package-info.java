/// Minimizes counterexamples to induction and checks their reachability. See [Counterexample].
@NullMarked
package dev.ironwright.invariants.induction.counterexample;

import org.jspecify.annotations.NullMarked;
