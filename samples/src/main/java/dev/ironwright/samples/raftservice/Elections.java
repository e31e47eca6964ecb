package dev.ironwright.samples.raftservice;

import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.raftservice.Part.Candidate;
import dev.ironwright.samples.raftservice.Part.PreCandidate;
import dev.ironwright.samples.raftservice.RaftMessage.PreVoteGranted;
import dev.ironwright.samples.raftservice.RaftMessage.RequestPreVote;
import dev.ironwright.samples.raftservice.RaftMessage.RequestVote;
import dev.ironwright.samples.raftservice.RaftMessage.VoteGranted;

import java.util.Set;

/// Raft's leader election actions, including pre-vote.
public interface Elections {

    /// Becomes a candidate in the next term and requests votes.
    private static Outcome<Server> becomeCandidate(Server self, Local at, Parameters parameters) {
        var next =
                self.updateTerm(self.term() + 1)
                        .voteFor(at.self())
                        .with(Server::part, new Candidate(Set.of(at.self())));
        var log = next.log();
        if (log.configuration().isMajority(Set.of(at.self())))
            return Leading.becomeLeader(next, at, parameters);
        return Outcome.to(next)
                .broadcast(
                        log.configuration().otherMembers(at.self()),
                        new RequestVote(next.term(), log.last(), log.lastTerm()));
    }

    /// A member's election timeout expires, and it starts an election or a pre-vote.
    record StartElection(@Now @In("clocks") long now, Parameters parameters)
            implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            var log = self.log();
            if (self.leads()) return skip("is already the leader");
            if (!self.mayCampaign(at.self(), parameters)) return skip("is not a voting member");
            if (now < self.alarm()) return skip("the election timeout has not elapsed");
            var next = self.with(Server::alarm, now + parameters.staggeredTimeout(at));
            if (!parameters.preVote() || log.configuration().isMajority(Set.of(at.self()))) {
                return becomeCandidate(next, at, parameters);
            }
            return to(next.with(Server::part, new PreCandidate(Set.of(at.self()))))
                    .broadcast(
                            log.configuration().otherMembers(at.self()),
                            new RequestPreVote(self.term(), log.last(), log.lastTerm()));
        }
    }

    /// A server grants a pre-vote if it has no active leader and the requester's log is up to
    /// date.
    @When("preVote")
    record GrantPreVote(@Now @In("clocks") long now) implements Receive<Server, RequestPreVote> {
        @Override
        public Outcome<Server> step(Server self, Packet<RequestPreVote> in, Local at) {
            var request = in.message();
            if (request.term() < self.term()) return stay();
            var next = self.updateTerm(request.term());
            boolean grantsPreVote =
                    !next.leads()
                            && now >= next.trustsUntil()
                            && !next.log().isNewerThan(request.lastIndex(), request.lastTerm());
            return grantsPreVote
                    ? to(next).send(in.source(), new PreVoteGranted(next.term()))
                    : to(next);
        }
    }

    /// A server counts a pre-vote, and starts an election once it has a majority.
    @When("preVote")
    record CountPreVote(Parameters parameters) implements Receive<Server, PreVoteGranted> {
        @Override
        public Outcome<Server> step(Server self, Packet<PreVoteGranted> in, Local at) {
            if (!(self.part() instanceof PreCandidate(var votes))) return stay();
            if (in.message().term() != self.term()) return stay();
            var updatedVotes = plus(votes, in.source());
            if (self.log().configuration().isMajority(updatedVotes))
                return becomeCandidate(self, at, parameters);
            return to(self.with(Server::part, new PreCandidate(updatedVotes)));
        }
    }

    /// A server grants its vote unless it has voted in this term or has a newer log. Membership
    /// is not checked, because the voter's configuration may be outdated.
    record GrantVote(@Now @In("clocks") long now, Parameters parameters)
            implements Receive<Server, RequestVote> {
        @Override
        public Outcome<Server> step(Server self, Packet<RequestVote> in, Local at) {
            var request = in.message();
            if (request.term() < self.term()) return stay();
            var next = self.updateTerm(request.term());
            if (next.votedFor().isPresent()) return to(next);
            if (next.log().isNewerThan(request.lastIndex(), request.lastTerm())) return to(next);
            long deadline = now + parameters.staggeredTimeout(at);
            return to(next.voteFor(in.source()).with(Server::alarm, deadline))
                    .send(in.source(), new VoteGranted(next.term()));
        }
    }

    /// A candidate counts a vote, and becomes leader once it has a majority.
    record CountVote(Parameters parameters) implements Receive<Server, VoteGranted> {
        @Override
        public Outcome<Server> step(Server self, Packet<VoteGranted> in, Local at) {
            if (!(self.part() instanceof Candidate(var votes))) return stay();
            if (in.message().term() != self.term()) return stay();
            var updatedVotes = plus(votes, in.source());
            if (self.log().configuration().isMajority(updatedVotes))
                return Leading.becomeLeader(self, at, parameters);
            return to(self.with(Server::part, new Candidate(updatedVotes)));
        }
    }
}
