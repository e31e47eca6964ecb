/// Maps protocol states to the states of a specification, and checks that the specification
/// allows each step.
///
/// Start at `RefinementChecker`. `CachedAbstraction` gives each abstract state an id, and
/// results are cached by pairs of ids. The `AllowedSteps` may depend on the state too, so they
/// are part of the id. Every transition is checked, including those to visited states.
@NullMarked
package dev.ironwright.invariants.claims.refinement;

import org.jspecify.annotations.NullMarked;
