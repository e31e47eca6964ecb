/// Connects the learner to the facts and formulas of bounded induction. See [LemmaFinder].
///
/// `LearnerStates` converts sets of facts for the learner, and `LemmaEncoder` converts its
/// lemmas back to formulas. There are no formulas of the steps from which to read hints, so
/// `ModelTraits` takes them from the model's declarations and samples.
@NullMarked
package dev.ironwright.invariants.induction.lemma;

import org.jspecify.annotations.NullMarked;
