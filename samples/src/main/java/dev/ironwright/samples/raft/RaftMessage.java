package dev.ironwright.samples.raft;

import dev.ironwright.protocols.Message;
import dev.ironwright.samples.raft.Log.Entry;

import java.util.Optional;

/// The messages of Raft. Rejections are omitted, because no action in this model needs them.
public sealed interface RaftMessage extends Message {

    /// Requests a vote, giving the index and term of the candidate's last log entry.
    record RequestVote(int term, int lastIndex, int lastTerm) implements RaftMessage {}

    /// Grants a vote for a term.
    record VoteGranted(int term) implements RaftMessage {}

    /// Replicates one log entry, or serves as a heartbeat.
    ///
    /// @param previous the index of the preceding entry, or 0
    /// @param previousTerm the term of the preceding entry, or 0
    /// @param entry the entry to append; empty for a heartbeat
    /// @param commitIndex the leader's commit index
    record AppendEntries(
            int term, int previous, int previousTerm, Optional<Entry> entry, int commitIndex)
            implements RaftMessage {

        /// Returns the follower's match index after it accepts this message.
        int lastEntryIndex() {
            return previous + (entry.isPresent() ? 1 : 0);
        }
    }

    /// Acknowledges that the follower's log matches the leader's up to an index.
    record Appended(int term, int index) implements RaftMessage {}
}
