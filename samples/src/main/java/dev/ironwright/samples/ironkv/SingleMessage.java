package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.HostId;

/// A message with a sequence number, for exactly-once, in-order delivery.
///
/// @param seqno the position among the sender's messages to `dst`, starting at 1
/// @param dst the destination, retained for retransmission
public record SingleMessage(int seqno, HostId dst, KvMessage m) implements Frame {

    @Override
    public String toString() {
        return "#" + seqno + " " + m;
    }
}
