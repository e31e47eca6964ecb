package dev.ironwright.samples.ironkv;

import static dev.ironwright.protocols.Values.append;

import dev.ironwright.protocols.Copyable;

import java.util.List;

/// A sender's retransmission state for one destination.
///
/// @param numPacketsAcked the highest acknowledged sequence number
/// @param unAcked the later messages, in order
public record AckState(int numPacketsAcked, List<SingleMessage> unAcked)
        implements Copyable<AckState> {

    static final AckState EMPTY = new AckState(0, List.of());

    /// The number of the last message that was ever sent there.
    public int highestSeqno() {
        return numPacketsAcked + unAcked.size();
    }

    AckState appendUnAcked(SingleMessage message) {
        return with(AckState::unAcked, append(unAcked, message));
    }

    /// Everything up to `seqno` has arrived.
    AckState receiveAck(int seqno) {
        if (seqno <= numPacketsAcked) {
            return this;
        }
        var stillUnAcked = unAcked.stream().dropWhile(message -> message.seqno() <= seqno).toList();
        return new AckState(seqno, stillUnAcked);
    }
}
