package dev.ironwright.samples.ironkv;

/// A cumulative acknowledgement of all messages up to a sequence number.
public record Ack(int seqno) implements Frame {

    /// The number with which a client's session ends. No packet from that client follows it.
    static final int END_OF_SESSION = -1;
}
