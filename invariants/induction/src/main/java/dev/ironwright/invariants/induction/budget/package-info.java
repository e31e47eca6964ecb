/// Size, time and work limits and cancellation for induction checks. See [TimeBudget].
@NullMarked
package dev.ironwright.invariants.induction.budget;

import org.jspecify.annotations.NullMarked;
