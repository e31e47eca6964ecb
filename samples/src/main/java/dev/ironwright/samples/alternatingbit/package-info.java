/// The alternating bit protocol.
///
/// A sender repeats each value until the receiver acknowledges its bit, which makes a lossy
/// channel reliable. Start with `SendNext` and `TakeValue` in [AlternatingBit].
@NullMarked
package dev.ironwright.samples.alternatingbit;

import org.jspecify.annotations.NullMarked;
