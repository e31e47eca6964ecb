/// The `mutate` operation. [MutationTesting] checks mutants of a model, and
/// [MutationDocument] reports which of them the claims detect.
///
/// The module `mutator` creates the mutants, and `dev.ironwright.reports.mutation` checks
/// them.
@NullMarked
package dev.ironwright.operations.mutate;

import org.jspecify.annotations.NullMarked;
