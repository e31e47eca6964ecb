/// How much time and work induction may take, and what ends it.
/// Start at [TimeBudget].
@NullMarked
package dev.ironwright.invariants.induction.budget;

import org.jspecify.annotations.NullMarked;
