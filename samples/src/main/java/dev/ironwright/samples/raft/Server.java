package dev.ironwright.samples.raft;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;

import java.util.Optional;

/// The state of a Raft server. Only the term, vote and log survive a restart.
///
/// @param term the highest term that it has seen
/// @param votedFor the candidate that it voted for in that term
/// @param commitIndex the highest log index known to be committed
public record Server(int term, Optional<HostId> votedFor, Log log, Part part, int commitIndex)
        implements Copyable<Server> {

    /// A server's role in its current term.
    public enum Part {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    static final Server INITIAL = new Server(0, Optional.empty(), Log.EMPTY, Part.FOLLOWER, 0);

    public boolean leads() {
        return part == Part.LEADER;
    }

    public boolean isLeaderInTerm(int inTerm) {
        return leads() && term == inTerm;
    }

    /// Returns the state after seeing a term. A higher term makes the server a follower.
    Server updateTerm(int other) {
        if (other <= term) return this;
        return new Server(other, Optional.empty(), log, Part.FOLLOWER, commitIndex);
    }

    Server becomeCandidate(HostId self) {
        return new Server(term + 1, Optional.of(self), log, Part.CANDIDATE, commitIndex);
    }

    Server restarted() {
        return new Server(term, votedFor, log, Part.FOLLOWER, 0);
    }

    /// Returns false if the message carries a committed entry that this log lacks.
    boolean hasCommittedEntryOf(AppendEntries append) {
        return append.previous() >= append.commitIndex() || hasEntryOf(append);
    }

    /// Returns true if this log contains the message's entry, or the message has none.
    public boolean hasEntryOf(AppendEntries append) {
        return append.entry().stream()
                .allMatch(entry -> log.hasEntryAt(append.previous() + 1, entry));
    }
}
