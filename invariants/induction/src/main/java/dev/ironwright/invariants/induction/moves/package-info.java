/// Every step from type-correct values, taken by running the model.
/// Start at [Moves].
@NullMarked
package dev.ironwright.invariants.induction.moves;

import org.jspecify.annotations.NullMarked;
