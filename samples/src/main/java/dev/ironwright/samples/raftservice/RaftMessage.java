package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.Message;

import java.util.List;

/// The messages that Raft servers and clients exchange.
public sealed interface RaftMessage extends Message {

    /// A client's command, with an increasing sequence number.
    record Request(long number, String command) implements RaftMessage {}

    /// The result of the client request with this sequence number.
    record Reply(long number, String result) implements RaftMessage {}

    /// Requests a pre-vote for the term after `term`, giving the sender's last log index and
    /// term.
    record RequestPreVote(long term, long lastIndex, long lastTerm) implements RaftMessage {}

    /// Grants a pre-vote.
    record PreVoteGranted(long term) implements RaftMessage {}

    /// Requests a vote in an election, giving the candidate's last log index and term.
    record RequestVote(long term, long lastIndex, long lastTerm) implements RaftMessage {}

    /// Grants a vote in an election.
    record VoteGranted(long term) implements RaftMessage {}

    /// A replication message, which only a leader sends.
    sealed interface FromLeader extends RaftMessage {

        long term();

        /// Returns the last log index that the message covers.
        long last();
    }

    /// Replicates log entries to a follower. Without entries, it is a heartbeat.
    ///
    /// @param previous the index before the first entry, or 0
    /// @param previousTerm the term at that index, or 0
    /// @param commitIndex the leader's commit index
    /// @param round the heartbeat round, used to confirm reads
    record AppendEntries(
            long term,
            long previous,
            long previousTerm,
            List<Entry> entries,
            long commitIndex,
            long round)
            implements FromLeader {

        @Override
        public long last() {
            return previous + entries.size();
        }
    }

    /// Sends a snapshot to a follower that needs entries the leader has compacted.
    record InstallSnapshot(long term, Snapshot snapshot, long round) implements FromLeader {
        @Override
        public long last() {
            return snapshot.index();
        }
    }

    /// Acknowledges that the follower's log matches the leader's up to `index`.
    record Appended(long term, long index, long round) implements RaftMessage {}

    /// Rejects AppendEntries after a log mismatch. The leader should retry after `index`.
    record Refused(long term, long index) implements RaftMessage {}
}
