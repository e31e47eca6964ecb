/// Derives per-host state machines from the transitions that a search explored. See
/// [StateMachineExtractor].
///
/// `RoleTransitionGraph` collects a role's local states, `DiagramFieldSelector` picks a few
/// fields, and `StateProjection` merges the states that agree in them. `NodeOrder` makes the
/// result independent of the order of the search.
@NullMarked
package dev.ironwright.diagrams.machine;

import org.jspecify.annotations.NullMarked;
