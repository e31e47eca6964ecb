/// Electing a leader on a ring.
///
/// Each node forwards only higher identifiers, so only the highest returns to its owner. Start
/// with `Start` and `Hear` in [RingElection].
@NullMarked
package dev.ironwright.samples.ringelection;

import org.jspecify.annotations.NullMarked;
