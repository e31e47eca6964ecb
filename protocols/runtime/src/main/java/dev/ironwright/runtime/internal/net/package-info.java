/// TCP, UDP and TLS connections and their framing.
/// This package is not public API.
///
/// Start at `Endpoint`. A `Connection` exchanges a `Greeting`, and then frames, and is
/// confined to one thread. Delivery is best-effort: peers and clients retransmit at a higher
/// level, so a connection may close at any time. `FrameReader`, `SendQueue`, `ReplyBacklog`
/// and `ConnectionLimits` bound the memory and the file descriptors that other processes can
/// occupy.
@NullMarked
package dev.ironwright.runtime.internal.net;

import org.jspecify.annotations.NullMarked;
