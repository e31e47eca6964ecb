/// Checks mutants of a model and records which claims kill them. Start at [MutantRunner].
@NullMarked
package dev.ironwright.reports.mutation;

import org.jspecify.annotations.NullMarked;
