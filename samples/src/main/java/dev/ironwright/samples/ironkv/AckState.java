package dev.ironwright.samples.ironkv;

import java.util.List;
import java.util.stream.Stream;

/// A sender's retransmission state for one destination.
///
/// @param numPacketsAcked the highest acknowledged sequence number
/// @param unAcked the later messages, in order
public record AckState(int numPacketsAcked, List<SingleMessage> unAcked) {

    static final AckState EMPTY = new AckState(0, List.of());

    public AckState {
        unAcked = List.copyOf(unAcked);
    }

    /// The number of the last message that was ever sent there.
    public int highestSeqno() {
        return numPacketsAcked + unAcked.size();
    }

    AckState sending(SingleMessage message) {
        return new AckState(
                numPacketsAcked, Stream.concat(unAcked.stream(), Stream.of(message)).toList());
    }

    /// Everything up to `seqno` has arrived.
    AckState acknowledged(int seqno) {
        if (seqno <= numPacketsAcked) {
            return this;
        }
        var rest = unAcked.stream().dropWhile(message -> message.seqno() <= seqno).toList();
        return new AckState(seqno, rest);
    }
}
