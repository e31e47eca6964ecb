package dev.ironwright.samples.raftelection;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Exploring;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Triggered;

import java.util.Optional;
import java.util.Set;

/// Raft's leader election, without logs: each server votes at most once in a term, and a candidate
/// with a majority of the votes becomes the leader.
///
/// `ElectionSafety` is true but not inductive: `infer raft-election` finds the missing lemmas.
public final class RaftElection implements Protocol<RaftElection.Bounds> {

    public record Bounds(
            @Default("3") @Range(min = 2, max = 9) int servers,
            @Default("2") @Exploring("30") @Range(min = 1, max = 99) int lastTerm) {}

    /// The role of a server in its current term.
    public enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /// The state of a server.
    ///
    /// @param votes the servers that have voted for this one in its current term
    public record Server(int term, Role role, Optional<HostId> votedFor, Set<HostId> votes)
            implements Copyable<Server> {}

    /// A candidate asks for a vote.
    public record RequestVote(int term) implements Message {}

    /// The source votes for the destination.
    public record Vote(int term) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var first = new Server(0, Role.FOLLOWER, Optional.empty(), Set.of());
        return new Setup()
                .hosts(Server.class, bounds.servers(), _ -> Outcome.to(first))
                .over(Network.UNORDERED_DUPLICATING)
                .symmetric(Server.class);
    }

    /// A server starts an election in the next term, and votes for itself.
    public record Timeout(Bounds bounds) implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            if (self.role == Role.LEADER) return skip("is the leader");
            if (self.term >= bounds.lastTerm()) return skip("has reached the term limit");
            int term = self.term + 1;
            return to(new Server(term, Role.CANDIDATE, Optional.of(at.self()), Set.of(at.self())))
                    .broadcast(at.peers(), new RequestVote(term));
        }
    }

    /// A server votes for the first candidate that it hears from in a newer term.
    public record GrantVote() implements Receive<Server, RequestVote> {
        @Override
        public Outcome<Server> step(Server self, Packet<RequestVote> in, Local at) {
            int term = in.message().term();
            if (term <= self.term) return skip("has voted in this term or a newer one");
            return to(new Server(term, Role.FOLLOWER, Optional.of(in.source()), Set.of()))
                    .send(in.source(), new Vote(term));
        }
    }

    /// A candidate records a vote.
    public record CountVote() implements Receive<Server, Vote> {
        @Override
        public Outcome<Server> step(Server self, Packet<Vote> in, Local at) {
            if (self.role != Role.CANDIDATE) return skip("is not a candidate");
            if (in.message().term() != self.term) return skip("the vote is for another term");
            return to(self.with(Server::votes, plus(self.votes, in.source())));
        }
    }

    /// A candidate with a majority of the votes becomes the leader.
    @Triggered(Trigger.AUTOMATIC)
    public record BecomeLeader() implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            if (self.role != Role.CANDIDATE) return skip("is not a candidate");
            if (2 * self.votes.size() <= at.role().size()) return skip("has no majority of votes");
            return to(self.with(Server::role, Role.LEADER));
        }
    }

    /// Each term has at most one leader.
    public record ElectionSafety(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || one.state().role() != Role.LEADER
                    || other.state().role() != Role.LEADER
                    || one.state().term() != other.state().term();
        }
    }

    /// A leader can be elected in the last term.
    public record LeaderIsElected(At<Server> server, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return server.state().role() == Role.LEADER
                    && server.state().term() == bounds.lastTerm();
        }
    }

    /// Elections end with the last term.
    public record LastTerm(At<Server> server, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return server.state().term() == bounds.lastTerm()
                    || server.state().role() == Role.LEADER;
        }
    }
}
