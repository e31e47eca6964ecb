/// Mutual exclusion of two processes with nothing but shared variables.
///
/// Each process raises its flag and gives the turn to the other. Start with `RaiseFlag`,
/// `LetTheOtherGo` and `Enter` in [Peterson].
@NullMarked
package dev.ironwright.samples.peterson;

import org.jspecify.annotations.NullMarked;
