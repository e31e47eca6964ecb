/// Chain replication of a log.
///
/// Writes enter at the head and are acknowledged by the tail, so every server has each
/// acknowledged write. Start with `Submit` and `Receive` in [ChainReplication], and then read
/// `Crash`.
@NullMarked
package dev.ironwright.samples.chainreplication;

import org.jspecify.annotations.NullMarked;
