/// Connects the learner to the facts and formulas of bounded induction. See [LemmaFinder].
@NullMarked
package dev.ironwright.invariants.induction.lemma;

import org.jspecify.annotations.NullMarked;
