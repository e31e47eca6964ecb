package dev.ironwright.samples.microraft;

import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Raft's leader election with pre-vote and leader stickiness, for servers with empty logs.
/// The network loses, duplicates and reorders packets.
public class Election implements Protocol<Election.Bounds> {

    /// MicroRaft's departures from the rules. The README assesses each.
    public enum Deviation {
        KEEPS_PRE_VOTE_AFTER_HEARTBEAT,
        RETRIES_WITHOUT_PRE_VOTE,
        COUNTS_STALE_PRE_VOTE,
        GRANTS_PRE_VOTE_AFTER_VOTING,
        IGNORES_TERM_OF_PRE_VOTE_REPLY,
        IGNORES_TERM_OF_LATE_VOTE_REPLY,
        EXEMPTS_LEADER_FROM_STICKINESS
    }

    /// The bounds. Only the first `candidates` servers time out.
    public record Bounds(
            @Default("3") int servers,
            @Default("2") int candidates,
            @Default("1") int terms,
            @Default("1") int crashes,
            @Default("") List<Deviation> deviations) {
        boolean has(Deviation deviation) {
            return deviations.contains(deviation);
        }

        boolean isMajorityWithSelf(Set<HostId> peers) {
            return 2 * (peers.size() + 1) > servers;
        }
    }

    public enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /// One server.
    ///
    /// @param sticky whether it has led, or received a heartbeat, since its last timeout
    /// @param grants the peers that granted its current request for votes or pre-votes
    public record Server(
            Role role,
            int term,
            Optional<HostId> vote,
            Optional<HostId> leader,
            boolean sticky,
            boolean preVoting,
            Set<HostId> grants)
            implements Copyable<Server> {

        /// A server starts with a round of pre-voting, whose first requests are lost.
        static Server start(int term, Optional<HostId> vote) {
            return new Server(Role.FOLLOWER, term, vote, Optional.empty(), false, true, Set.of());
        }

        Server restart() {
            return start(term, vote);
        }

        Server become(Role next) {
            return new Server(next, term, vote, Optional.empty(), sticky, false, Set.of());
        }

        Server observeTerm(int seen) {
            if (seen <= term) return this;
            return become(Role.FOLLOWER)
                    .with(Server::term, seen)
                    .with(Server::vote, Optional.empty());
        }

        boolean canVote(HostId candidate, int inTerm) {
            if (inTerm != term) return inTerm > term;
            return vote.orElse(candidate).equals(candidate)
                    && leader.orElse(candidate).equals(candidate);
        }
    }

    public record PreVote(int term) implements Message {}

    /// A grant has the requested term, and a rejection has the sender's term.
    public record PreVoteReply(int term, boolean granted) implements Message {}

    public record Vote(int term) implements Message {}

    public record VoteReply(int term, boolean granted) implements Message {}

    public record Heartbeat(int term) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Server.class,
                        bounds.servers,
                        _ -> Outcome.to(Server.start(0, Optional.empty())))
                .faults(new Faults().crashes(Server.class, bounds.crashes, Server::restart))
                .mayStop();
    }

    private static Outcome<Server> campaign(Server self, Local at) {
        var next = Server.start(self.term + 1, Optional.of(at.self())).become(Role.CANDIDATE);
        return Outcome.to(next).broadcast(at.peers(), new Vote(next.term));
    }

    /// After a long silence, a server in any role starts a round of pre-voting.
    public record Timeout(Bounds bounds) implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            if (at.index() >= bounds.candidates) return skip("never times out");
            if (self.term == bounds.terms) return skip("is in the last term");
            // Only KEEPS_PRE_VOTE_AFTER_HEARTBEAT leads to this state.
            if (self.preVoting && self.leader.isPresent())
                return to(self.with(Server::sticky, false));
            if (self.role == Role.CANDIDATE && bounds.has(Deviation.RETRIES_WITHOUT_PRE_VOTE)) {
                return campaign(self, at);
            }
            return to(self.restart()).broadcast(at.peers(), new PreVote(self.term + 1));
        }
    }

    /// Reports whether the server would grant its vote, without changing its state.
    public record OnPreVote(Bounds bounds) implements Receive<Server, PreVote> {
        @Override
        public Outcome<Server> step(Server self, Packet<PreVote> in, Local at) {
            int term = in.message().term;
            boolean eligible =
                    bounds.has(Deviation.GRANTS_PRE_VOTE_AFTER_VOTING)
                            ? term >= self.term
                            : self.canVote(in.source(), term);
            boolean granted = eligible && !self.sticky;
            return to(self).send(
                            in.source(), new PreVoteReply(granted ? term : self.term, granted));
        }
    }

    /// A majority of pre-votes for the next term starts an election.
    public record OnPreVoteReply(Bounds bounds) implements Receive<Server, PreVoteReply> {
        @Override
        public Outcome<Server> step(Server self, Packet<PreVoteReply> in, Local at) {
            int term = in.message().term;
            if (!in.message().granted) {
                return bounds.has(Deviation.IGNORES_TERM_OF_PRE_VOTE_REPLY)
                        ? stay()
                        : to(self.observeTerm(term));
            }
            int oldest = bounds.has(Deviation.COUNTS_STALE_PRE_VOTE) ? self.term : self.term + 1;
            if (!self.preVoting || self.leader.isPresent() || term < oldest) return stay();
            if (self.term == bounds.terms) return skip("is in the last term");
            var grants = plus(self.grants, in.source());
            return bounds.isMajorityWithSelf(grants)
                    ? campaign(self, at)
                    : to(self.with(Server::grants, grants));
        }
    }

    /// Grants one vote per term. A sticky server neither votes nor adopts the term.
    public record OnVote(Bounds bounds) implements Receive<Server, Vote> {
        @Override
        public Outcome<Server> step(Server self, Packet<Vote> in, Local at) {
            int term = in.message().term;
            var candidate = Optional.of(in.source());
            boolean exempt =
                    bounds.has(Deviation.EXEMPTS_LEADER_FROM_STICKINESS)
                            && self.leader.equals(candidate);
            if ((self.sticky && !exempt) || !self.canVote(in.source(), term)) {
                return to(self).send(in.source(), new VoteReply(self.term, false));
            }
            return to(self.observeTerm(term).with(Server::vote, candidate))
                    .send(in.source(), new VoteReply(term, true));
        }
    }

    /// A majority of votes makes a candidate the leader.
    public record OnVoteReply(Bounds bounds) implements Receive<Server, VoteReply> {
        @Override
        public Outcome<Server> step(Server self, Packet<VoteReply> in, Local at) {
            boolean late = self.role != Role.CANDIDATE;
            if (late && bounds.has(Deviation.IGNORES_TERM_OF_LATE_VOTE_REPLY)) return stay();
            if (late || !in.message().equals(new VoteReply(self.term, true))) {
                return to(self.observeTerm(in.message().term));
            }
            var grants = plus(self.grants, in.source());
            if (!bounds.isMajorityWithSelf(grants)) return to(self.with(Server::grants, grants));
            return to(self.become(Role.LEADER)
                            .with(Server::leader, Optional.of(at.self()))
                            .with(Server::sticky, true))
                    .broadcast(at.peers(), new Heartbeat(self.term));
        }
    }

    /// A current leader's heartbeat ends any election or round of pre-voting.
    public record OnHeartbeat(Bounds bounds) implements Receive<Server, Heartbeat> {
        @Override
        public Outcome<Server> step(Server self, Packet<Heartbeat> in, Local at) {
            if (in.message().term < self.term) return stay();
            var current = self.observeTerm(in.message().term);
            boolean kept =
                    current.preVoting && bounds.has(Deviation.KEEPS_PRE_VOTE_AFTER_HEARTBEAT);
            return to(
                    current.become(Role.FOLLOWER)
                            .with(Server::leader, Optional.of(in.source()))
                            .with(Server::sticky, true)
                            .with(Server::preVoting, kept));
        }
    }

    /// Each term has at most one leader. The network retains the heartbeats of past leaders.
    public record ElectionSafety(Packet<Heartbeat> one, Packet<Heartbeat> other)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.message().term != other.message().term
                    || one.source().equals(other.source());
        }
    }

    /// The last term can have a leader.
    public record LeaderElected(Packet<Heartbeat> heartbeat, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return heartbeat.message().term == bounds.terms;
        }
    }
}
