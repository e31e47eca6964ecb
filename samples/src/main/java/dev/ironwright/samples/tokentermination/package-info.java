/// Dijkstra's token-ring termination detection (EWD 840).
///
/// A token circles the ring, and turns black if it may have missed an active node. Start with
/// `InitiateProbe` and `PassToken` in [TokenTermination].
@NullMarked
package dev.ironwright.samples.tokentermination;

import org.jspecify.annotations.NullMarked;
