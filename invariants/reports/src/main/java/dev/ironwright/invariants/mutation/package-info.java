/// Checks mutants of a model and records which claims kill them. Start at [MutantRunner].
@NullMarked
package dev.ironwright.invariants.mutation;

import org.jspecify.annotations.NullMarked;
