/// The `mutate` operation. [MutationTesting] checks mutants of a model, and
/// [MutationDocument] reports which of them the claims detect.
@NullMarked
package dev.ironwright.operations.mutate;

import org.jspecify.annotations.NullMarked;
