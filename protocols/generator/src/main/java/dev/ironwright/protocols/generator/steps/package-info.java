/// Converts actions, which return a new state, into methods that update fields. See [HostCode].
///
/// An action that cannot be rewritten is copied and evaluated on a snapshot of the fields.
///
/// `ActionMethodGenerator` converts one action. `ExpressionRewriter` turns reads of the state
/// into reads of fields, and `OutcomeConverter` turns each returned outcome into assignments
/// and sends. `HostFactoryGenerator` does the same for the `SetupSlice` that computes the
/// initial state.
///
/// Every expression must still see the state from before the step. `AssignmentSequencer`
/// orders the assignments by what `FieldReadAnalyzer` finds that they read. Where
/// `EvaluationOrder` matters, an `UnconvertibleException` selects the
/// `VerbatimActionGenerator`.
@NullMarked
package dev.ironwright.protocols.generator.steps;

import org.jspecify.annotations.NullMarked;
