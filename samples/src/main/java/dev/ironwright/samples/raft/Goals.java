package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;

/// Reachability goals, which show that the model exercises the protocol's main cases.
interface Goals {

    /// A server that has voted for a leader knows an entry of that leader to be committed.
    @When("canCommit")
    record EntryIsCommitted(At<Server> server) implements Reachable {
        @Override
        public boolean holds() {
            var state = server.state();
            return state.commitIndex() > 0
                    && state.log().termAt(state.commitIndex()) == state.term()
                    && state.votedFor().filter(leader -> !leader.equals(server.id())).isPresent();
        }
    }

    /// A server that has given its vote in a term gives it again in the next.
    @When("canVoteInTwoTerms")
    record NewTermNewVote(Packet<VoteGranted> one, Packet<VoteGranted> other) implements Reachable {
        @Override
        public boolean holds() {
            return one.source().equals(other.source())
                    && one.message().term() < other.message().term();
        }
    }

    /// An entry that a leader had appended is not in its log any more: a newer leader replaced it.
    @When("canOverwriteEntries")
    record EntryIsOverwritten(At<Server> server, Packet<AppendEntries> said) implements Reachable {
        @Override
        public boolean holds() {
            return said.source().equals(server.id()) && !server.state().hasEntryOf(said.message());
        }
    }

    /// A leader commits an entry from an older term by committing a later entry of its own.
    @When("canCommitOldEntries")
    record OldEntryIsCommitted(At<Server> leader) implements Reachable {
        @Override
        public boolean holds() {
            var state = leader.state();
            return state.leads() && state.commitIndex() > 0 && state.log().termAt(1) < state.term();
        }
    }

    /// A restarted leader, having lost its commit index, receives a vote request for the term
    /// that it led and keeps its vote for itself.
    @When("canContestElection")
    record RestartedServerIsAsked(
            At<Server> server, Packet<AppendEntries> said, Packet<RequestVote> asked)
            implements Reachable {
        @Override
        public boolean holds() {
            int term = server.state().term();
            return !server.state().leads()
                    && server.state().commitIndex() < said.message().commitIndex()
                    && said.source().equals(server.id())
                    && said.message().term() == term
                    && asked.destination().equals(server.id())
                    && asked.message().term() == term;
        }
    }
}
