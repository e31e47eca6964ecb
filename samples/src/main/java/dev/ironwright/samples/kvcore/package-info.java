/// The core of IronKV's delegation protocol, with a proof for all sizes.
///
/// Hosts hand ranges of keys to each other over channels that acknowledge and retransmit, so
/// each key has at most one owner. Start with `Shard` and `ReceiveDelegate` in [KvCore].
@NullMarked
package dev.ironwright.samples.kvcore;

import org.jspecify.annotations.NullMarked;
