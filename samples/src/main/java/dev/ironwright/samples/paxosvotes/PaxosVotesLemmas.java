package dev.ironwright.samples.paxosvotes;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.paxosvotes.PaxosVotes.Acceptor;
import dev.ironwright.samples.paxosvotes.PaxosVotes.Bounds;
import dev.ironwright.samples.paxosvotes.PaxosVotes.Leader;
import dev.ironwright.samples.paxosvotes.PaxosVotes.OneB;
import dev.ironwright.samples.paxosvotes.PaxosVotes.TwoA;
import dev.ironwright.samples.paxosvotes.PaxosVotes.TwoB;
import dev.ironwright.samples.paxosvotes.PaxosVotes.Value;

import java.util.Optional;

/// The lemmas for `prove`.
@ProofOnly
interface PaxosVotesLemmas {

    /// Returns true if there is no value, or if it was proposed in this ballot.
    private static boolean wasProposed(Packets<TwoA> proposals, int ballot, Optional<Value> value) {
        return value.isEmpty()
                || proposals.messages().anyMatch(new TwoA(ballot, value.get())::equals);
    }

    /// The leader records each ballot in which it has proposed.
    record ProposalIsRecorded(Packet<TwoA> proposal, At<Leader> leader) implements Invariant {
        @Override
        public boolean holds() {
            return leader.state().proposed().contains(proposal.message().ballot());
        }
    }

    /// One value at most is proposed in a ballot.
    record OneValuePerBallot(Packet<TwoA> first, Packet<TwoA> second) implements Invariant {
        @Override
        public boolean holds() {
            return first.message().ballot() != second.message().ballot()
                    || first.message().equals(second.message());
        }
    }

    /// Each vote is for a proposal.
    record VoteWasProposed(Packet<TwoB> vote, Packets<TwoA> proposals) implements Invariant {
        @Override
        public boolean holds() {
            return wasProposed(
                    proposals, vote.message().ballot(), Optional.of(vote.message().value()));
        }
    }

    /// An acceptor stores a vote that is at least as late as each that it has sent.
    record VoteIsRemembered(Packet<TwoB> vote, At<Acceptor> acceptor) implements Invariant {
        @Override
        public boolean holds() {
            return !vote.source().equals(acceptor.id())
                    || acceptor.state().maxVBal() >= vote.message().ballot();
        }
    }

    /// An acceptor's stored vote is for a proposal, in a ballot that it has joined.
    record StoredVoteWasProposed(At<Acceptor> acceptor, Packets<TwoA> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return acceptor.state().maxVBal() <= acceptor.state().maxBal()
                    && wasProposed(
                            proposals, acceptor.state().maxVBal(), acceptor.state().maxVal());
        }
    }

    /// An acceptor never returns to a ballot before one that it has promised.
    record PromiseIsKept(Packet<OneB> promise, At<Acceptor> acceptor) implements Invariant {
        @Override
        public boolean holds() {
            return !promise.source().equals(acceptor.id())
                    || acceptor.state().maxBal() >= promise.message().ballot();
        }
    }

    /// The vote that a promise reports is for a proposal.
    record ReportedVoteWasProposed(Packet<OneB> promise, Packets<TwoA> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return wasProposed(proposals, promise.message().maxVBal(), promise.message().maxVal());
        }
    }

    /// A promise reports its sender's latest vote before the ballot.
    record PromiseIsTruthful(Packet<OneB> promise, Packet<TwoB> vote) implements Invariant {
        @Override
        public boolean holds() {
            return !promise.source().equals(vote.source())
                    || vote.message().ballot() >= promise.message().ballot()
                    || vote.message().ballot() <= promise.message().maxVBal();
        }
    }

    /// Before a proposal, no quorum has voted, or can still vote, for another value.
    record ProposalIsSafe(
            int ballot,
            Packet<TwoA> proposal,
            Hosts<Acceptor> acceptors,
            Packets<TwoB> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var otherValueVoters =
                    votes.sources(vote ->
                            vote.ballot() == ballot
                                    && !vote.value().equals(proposal.message().value()));
            var possibleOtherVoters =
                    acceptors.stream()
                            .filter(acceptor ->
                                    acceptor.state().maxBal() <= ballot
                                            || otherValueVoters.contains(acceptor.id()));
            return ballot >= proposal.message().ballot()
                    || !bounds.isQuorum(possibleOtherVoters.count());
        }
    }
}
