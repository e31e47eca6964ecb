/// Replication by invalidation, with a membership service.
///
/// A writer invalidates all copies of a key before it validates the new value, so any valid
/// copy may be read locally. Start with `Write` and `OnInv` in [Hermes].
@NullMarked
package dev.ironwright.samples.hermes;

import org.jspecify.annotations.NullMarked;
