/// Finds short invariants that hold in explored states and exclude a given state, and prints them
/// as Java records. See [LemmaFinder].
@NullMarked
package dev.ironwright.invariants.induction.lemma;

import org.jspecify.annotations.NullMarked;
