/// Finds out which numbers of a model measure the same thing. See [NumberKinds].
///
/// `MethodFlow` unifies the kinds of the numbers that a method assigns, compares or adds.
/// Sampled values cannot replace this, because in a small instance terms and indexes have the
/// same range. Kinds only select candidates for lemmas, so no verdict depends on them.
@NullMarked
package dev.ironwright.invariants.induction.kind;

import org.jspecify.annotations.NullMarked;
