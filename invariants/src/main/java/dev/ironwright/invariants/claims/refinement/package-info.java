/// Maps protocol states to the states of a specification, and checks that the specification
/// allows each step.
@NullMarked
package dev.ironwright.invariants.claims.refinement;

import org.jspecify.annotations.NullMarked;
