/// Checks mutants of a model and records which claims kill them. Start at [MutantRunner].
///
/// Each mutant is checked with the bounds, network and claims of the original. A
/// `StateSpaceSignature` detects a mutant that behaves like the original, which no claim could
/// kill.
@NullMarked
package dev.ironwright.reports.mutation;

import org.jspecify.annotations.NullMarked;
