/// A protocol as a symbolic transition system, with its claims and their proof obligations.
///
/// Start at `SymbolicModel`. Its `TransitionSystem` has the `ActionSteps` and the
/// `EnvironmentSteps`. A successor is an expression over its predecessor, so the parts that a
/// step does not change stay the same terms.
///
/// The system may have more executions than the model, but never fewer: it ignores
/// constraints and capacities. A `Property` is false wherever evaluating
/// it throws. A `GuessedInvariant` comes from samples, and counts only once it is proved.
@NullMarked
package dev.ironwright.prover.system;

import org.jspecify.annotations.NullMarked;
