package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.Message;

import java.util.Map;

/// The messages that IronRSL clients and replicas exchange.
public sealed interface RslMessage extends Message {

    /// A client's request, with its sequence number.
    record MessageRequest(long seqno, String request) implements RslMessage {}

    /// A replica's reply to the request with this sequence number.
    record MessageReply(long seqno, String reply) implements RslMessage {}

    /// Phase 1a (prepare): a leader requests promises for a ballot.
    record Message1a(Ballot bal) implements RslMessage {}

    /// Phase 1b (promise): an acceptor reports its truncation point and its votes.
    record Message1b(Ballot bal, long logTruncationPoint, Map<Long, Vote> votes)
            implements RslMessage {

        public Message1b {
            votes = Persistent.copyOf(votes);
        }
    }

    /// Phase 2a (accept): a leader proposes a batch for slot `opn`.
    record Message2a(Ballot bal, long opn, RequestBatch val) implements RslMessage {}

    /// Phase 2b (accepted): an acceptor votes for a batch in slot `opn`.
    record Message2b(Ballot bal, long opn, RequestBatch val) implements RslMessage {}

    /// Reports a replica's view, whether it suspects the leader, and how many slots it has
    /// executed.
    record Heartbeat(Ballot bal, boolean suspicious, long opnCkpt) implements RslMessage {}

    /// Announces that a leader starts proposing at its truncation point.
    record StartingPhase2(Ballot bal, long logTruncationPoint) implements RslMessage {}

    /// Requests an application state that covers the slots before `opn`.
    record AppStateRequest(Ballot bal, long opn) implements RslMessage {}

    /// Transfers the application state for the slots before `opn`, decided in ballots up to
    /// `bal`.
    record AppStateSupply(Ballot bal, long opn, Application.State app) implements RslMessage {}
}
