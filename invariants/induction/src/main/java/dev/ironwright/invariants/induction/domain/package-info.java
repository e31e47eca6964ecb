/// The type-correct states: every value of every type within the bounds, reached or not.
/// Start at [StateSpace].
@NullMarked
package dev.ironwright.invariants.induction.domain;

import org.jspecify.annotations.NullMarked;
