/// Explores the mutants of a model, one after the other, and keeps what became of each.
///
/// Start at [MutantRunner].
@NullMarked
package dev.ironwright.invariants.mutation;

import org.jspecify.annotations.NullMarked;
