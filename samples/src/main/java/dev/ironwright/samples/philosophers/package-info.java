/// Philosophers at a round table who share their forks.
///
/// Each takes one fork and then the other, so the model deadlocks by design. Start with
/// `Take1` and `Take2` in [Philosophers].
@NullMarked
package dev.ironwright.samples.philosophers;

import org.jspecify.annotations.NullMarked;
