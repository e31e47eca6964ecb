/// Minimizes counterexamples to induction and checks their reachability. See [Counterexample].
///
/// `CounterexampleReplayer` first confirms the step with the model's own code, so a fault in
/// the encoding is not reported as one of the invariants. `RelevanceAnalysis` finds the fields
/// that cause the failure, and `ReachabilitySearch` distinguishes a bug from a weak invariant.
@NullMarked
package dev.ironwright.invariants.induction.counterexample;

import org.jspecify.annotations.NullMarked;
