/// Generates source mutants of a model, to test whether its claims detect bugs.
///
/// The entry point is [Mutator]. [ModelCode] finds the methods to mutate, and [GuardMutations],
/// [ComparisonMutations], [UpdateMutations] and [SendMutations] each propose one kind of edit. Callers compile and
/// check the mutants.
///
/// Only code that actions can reach is mutated. Claims, ghost variables and specifications
/// stay as they are, because they judge the mutants.
@NullMarked
package dev.ironwright.protocols.mutator;

import org.jspecify.annotations.NullMarked;
