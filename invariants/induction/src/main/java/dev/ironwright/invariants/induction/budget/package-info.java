/// Size, time and work limits and cancellation for induction checks. See [TimeBudget].
///
/// Optional phases are limited by counted `Work`, so that their results do not depend on the
/// machine's load. Only the total time limit and `HangGuard` read the clock.
@NullMarked
package dev.ironwright.invariants.induction.budget;

import org.jspecify.annotations.NullMarked;
