package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;

/// The safety properties from figure 3 of the Raft paper, and supporting invariants.
///
/// The network retains every packet, so claims about earlier terms need no history variable.
public interface Safety {

    /// Each term has at most one leader: no other server sends AppendEntries in that term.
    record ElectionSafety(At<Server> leader, Packet<AppendEntries> said) implements Invariant {
        @Override
        public boolean holds() {
            return said.source().equals(leader.id())
                    || !leader.state().isLeaderInTerm(said.message().term());
        }
    }

    /// A leader never changes or removes what is in its log: it only appends.
    record LeaderAppendOnly(Change<Server> leader) implements StepInvariant {
        @Override
        public boolean holds() {
            var before = leader.before();
            var after = leader.after();
            return !before.leads()
                    || !after.isLeaderInTerm(before.term())
                    || after.log().hasSamePrefix(before.log(), before.log().size());
        }
    }

    /// Two logs with the same term at an index are identical up to that index.
    record LogMatching(At<Server> one, At<Server> other, @In("indexes") int index)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = one.state().log();
            return index > log.size()
                    || !other.state().log().hasEntryAt(index, log.termAt(index))
                    || other.state().log().hasSamePrefix(log, index);
        }
    }

    /// An entry committed in a term is in the log of every leader of a later term.
    record LeaderCompleteness(At<Server> leader, Packet<AppendEntries> said) implements Invariant {
        @Override
        public boolean holds() {
            return !leader.state().leads()
                    || leader.state().term() <= said.message().term()
                    || leader.state().hasCommittedEntryOf(said.message());
        }
    }

    /// Up to its commit index, a server's log matches the entries that leaders committed.
    record StateMachineSafety(At<Server> server, Packet<AppendEntries> said) implements Invariant {
        @Override
        public boolean holds() {
            return server.state().commitIndex() <= said.message().previous()
                    || server.state().hasCommittedEntryOf(said.message());
        }
    }

    /// No server votes for two candidates in one term.
    record OneVotePerTerm(Packet<VoteGranted> one, Packet<VoteGranted> other) implements Invariant {
        @Override
        public boolean holds() {
            return !one.source().equals(other.source())
                    || one.message().term() != other.message().term()
                    || one.destination().equals(other.destination());
        }
    }

    /// No log entry has a higher term than the server that stores it.
    record LogWithinTerm(At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            return server.state().log().lastTerm() <= server.state().term();
        }
    }
}
