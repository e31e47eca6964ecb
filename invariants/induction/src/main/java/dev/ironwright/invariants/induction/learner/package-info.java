/// Learns lemmas that separate a counterexample to induction from sampled states, and prints
/// them. Start at `Learner`.
///
/// A `Lemma` says that no values of its variables satisfy all of some literals. A `Signature`
/// lists the variables: hosts, packets, shared variables and their elements. `Vocabulary`
/// lists the terms over them, and `Comparisons` and `Evidence` the literals, each with a cost.
/// A tuple of values then has a *truth vector*, with one bit for each literal.
///
/// To exclude a state, `HittingSet` finds the cheapest literals that are all true for one of
/// its tuples, and for no vector that the `LemmaFamily` has recorded. If `ViolationFinder`
/// refutes that candidate in a sample, the refuting vector is recorded and the search repeats.
/// Most samples thus never get a vector.
///
/// The learner sees only states, so it serves both bounded inference and the prover. It is not
/// trusted: `LemmaSource` prints each lemma as Java, and the caller proves that.
@NullMarked
package dev.ironwright.invariants.induction.learner;

import org.jspecify.annotations.NullMarked;
