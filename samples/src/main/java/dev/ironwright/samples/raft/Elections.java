package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;
import dev.ironwright.samples.raft.Server.Part;

import java.util.Optional;

/// The leader election actions of Raft.
public interface Elections {

    /// A server times out and becomes a candidate for the next term.
    @Triggered(Trigger.TIMEOUT)
    record StartElection(Raft.Bounds bounds) implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            int term = self.term() + 1;
            if (self.leads()) return skip("is already the leader");
            if (!bounds.mayCampaign(at.self(), term)) {
                return skip("is not configured as a candidate for the next term");
            }
            return to(self.becomeCandidate(at.self()))
                    .broadcast(
                            at.peers(),
                            new RequestVote(term, self.log().size(), self.log().lastTerm()));
        }
    }

    /// A server grants its vote, unless it has voted in this term or its log is more up to
    /// date.
    record GrantVote() implements Receive<Server, RequestVote> {
        @Override
        public Outcome<Server> step(Server self, Packet<RequestVote> in, Local at) {
            var request = in.message();
            if (request.term() < self.term()) return skip("the message's term is stale");
            var voter = self.updateTerm(request.term());
            if (voter.votedFor().isPresent()) return skip("has voted in this term");
            if (isCandidateLogBehind(request, voter.log())) {
                return voter.equals(self)
                        ? skip("has a more up-to-date log than the candidate")
                        : to(voter);
            }
            return to(voter.with(Server::votedFor, Optional.of(in.source())))
                    .send(in.source(), new VoteGranted(voter.term()));
        }

        private static boolean isCandidateLogBehind(RequestVote request, Log log) {
            return request.lastTerm() < log.lastTerm()
                    || request.lastTerm() == log.lastTerm() && request.lastIndex() < log.size();
        }
    }

    /// A candidate with votes from a majority becomes the leader.
    record BecomeLeader() implements ReadInbox<Server, VoteGranted> {
        @Override
        public Outcome<Server> step(Server self, Inbox<VoteGranted> in, Local at) {
            if (self.part() != Part.CANDIDATE) return skip("is not a candidate");
            int votes = in.sources(vote -> vote.term() == self.term()).size();
            if (!Raft.isMajority(votes, at)) return skip("has no majority of votes");
            return Replication.replicate(self.with(Server::part, Part.LEADER), at);
        }
    }
}
