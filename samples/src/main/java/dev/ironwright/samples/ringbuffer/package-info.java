/// A ring that writers and readers share without locks.
///
/// A writer reuses a slot only after the slowest reader has passed it. Start with `BeginWrite`
/// and `EndWrite` in [RingBuffer].
@NullMarked
package dev.ironwright.samples.ringbuffer;

import org.jspecify.annotations.NullMarked;
