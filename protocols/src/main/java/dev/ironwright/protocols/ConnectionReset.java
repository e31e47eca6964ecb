package dev.ironwright.protocols;

/// Notifies a host that its connection to the packet's source was reset, so that packets in
/// either direction may have been lost.
///
/// Only the network `CONNECTIONS` sends this message. It arrives exactly at the gap: after the
/// surviving packets of the old connection, and before those of the new one. A role receives it
/// with an ordinary `Receive` action, and ignores resets if it has none.
public record ConnectionReset() implements Message {}
