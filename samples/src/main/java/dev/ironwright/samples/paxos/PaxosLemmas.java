package dev.ironwright.samples.paxos;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.paxos.Paxos.Accept;
import dev.ironwright.samples.paxos.Paxos.Accepted;
import dev.ironwright.samples.paxos.Paxos.Acceptor;
import dev.ironwright.samples.paxos.Paxos.Bounds;
import dev.ironwright.samples.paxos.Paxos.Cast;
import dev.ironwright.samples.paxos.Paxos.Learner;
import dev.ironwright.samples.paxos.Paxos.Promise;
import dev.ironwright.samples.paxos.Paxos.Proposer;
import dev.ironwright.samples.paxos.Paxos.Value;
import dev.ironwright.samples.paxos.Paxos.Vote;
import dev.ironwright.samples.paxos.Paxos.Votes;
import dev.ironwright.samples.paxos.PaxosClaims.Agreement;
import dev.ironwright.samples.paxos.PaxosClaims.KeepsItsPromise;
import dev.ironwright.samples.paxos.PaxosClaims.LearnedFromMajority;
import dev.ironwright.samples.paxos.PaxosClaims.LearnedIsChosen;
import dev.ironwright.samples.paxos.PaxosClaims.PromiseIsTruthful;
import dev.ironwright.samples.paxos.PaxosClaims.RefinesConsensus;
import dev.ironwright.samples.paxos.PaxosClaims.Validity;

import java.util.Optional;
import java.util.stream.IntStream;

/// The proof of Paxos, for any number of hosts and ballots.
///
/// The central lemma is [ProposalIsSafe]. A proposer has the promises of a majority, and any majority
/// that might choose a value in an earlier ballot includes one of those acceptors. That acceptor can no
/// longer vote there, and has reported its latest vote. So the only value that can still be chosen
/// earlier is that of the newest reported vote, which the proposer adopts.
@ProofOnly
@Proof(of = KeepsItsPromise.class)
@Proof(
        of = Agreement.class,
        followsFrom = {
            PaxosLemmas.LaterProposalsMatchChosen.class,
            PaxosLemmas.VoteWasProposed.class,
            PaxosLemmas.OneValuePerBallot.class
        })
@Proof(of = Validity.class, uses = PaxosLemmas.NewestVoteWasProposed.class)
@Proof(
        of = LearnedIsChosen.class,
        followsFrom = {
            LearnedFromMajority.class,
            PaxosLemmas.CountedVotesWereCast.class,
            PaxosLemmas.MajoritySizeIsCorrect.class
        })
@Proof(of = LearnedFromMajority.class, uses = PaxosLemmas.MajoritySizeIsCorrect.class)
@Proof(
        of = PromiseIsTruthful.class,
        followsFrom = {
            PaxosLemmas.ReportedVoteWasCast.class,
            PaxosLemmas.PromiseReportsLatestVote.class,
            PaxosLemmas.VoteWasProposed.class,
            PaxosLemmas.OneValuePerBallot.class
        })
@Proof(
        of = RefinesConsensus.class,
        uses = {
            Agreement.class,
            LearnedIsChosen.class,
            PaxosLemmas.VoteIsForProposerValue.class,
            PaxosLemmas.MajoritySizeIsCorrect.class
        })
interface PaxosLemmas {

    private static boolean wasProposed(Vote vote, Packets<Accept> proposals) {
        return proposals.messages().anyMatch(new Accept(vote.ballot(), vote.value())::equals);
    }

    /// Returns true if the acceptor has no vote after `reported` and before `ballot`.
    private static boolean reportsLatestVote(
            Optional<Vote> reported, HostId acceptor, int ballot, Votes votes) {
        return votes.cast().stream()
                .filter(castVote ->
                        castVote.acceptor().equals(acceptor) && castVote.vote().ballot() < ballot)
                .allMatch(castVote ->
                        reported.stream().anyMatch(it -> it.ballot() >= castVote.vote().ballot()));
    }

    private static boolean ownsBallot(HostId proposer, int ballot, Bounds bounds) {
        return Math.floorMod(ballot - 1, bounds.proposers()) == proposer.index();
    }

    /// Returns true if no majority has voted, or can still vote, for another value in the ballot.
    private static boolean isValueSafeInBallot(
            Value value, int ballot, Hosts<Acceptor> acceptors, Votes votes) {
        return acceptors.stream()
                        .filter(it ->
                                it.state().promised() <= ballot
                                        || votes.cast().stream()
                                                .anyMatch(castVote ->
                                                        castVote.acceptor().equals(it.id())
                                                                && castVote.vote().ballot()
                                                                        == ballot
                                                                && castVote.vote().value()
                                                                        != value))
                        .count()
                < votes.majority();
    }

    /// The ghost variable keeps the size of a majority.
    @Proof
    record MajoritySizeIsCorrect(Votes votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return votes.majority() == bounds.acceptors() / 2 + 1;
        }
    }

    // 1. Each ballot has one owner, which proposes once.

    /// A proposer uses only its own ballots.
    @Proof
    record ProposerOwnsItsBallot(At<Proposer> proposer, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return proposer.state().ballot() == 0
                    ? proposer.state().promised().isEmpty()
                    : ownsBallot(proposer.id(), proposer.state().ballot(), bounds);
        }
    }

    /// The owner of a ballot knows that it has proposed.
    @Proof(uses = ProposerOwnsItsBallot.class)
    record ProposerRecordsProposal(Packet<Accept> proposal, At<Proposer> proposer, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            int ballot = proposal.message().ballot();
            return !ownsBallot(proposer.id(), ballot, bounds)
                    || ballot < proposer.state().ballot()
                    || ballot == proposer.state().ballot() && proposer.state().proposed();
        }
    }

    /// One value at most is proposed in a ballot.
    @Proof(uses = {ProposerOwnsItsBallot.class, ProposerRecordsProposal.class})
    record OneValuePerBallot(Packet<Accept> one, Packet<Accept> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.message().ballot() != other.message().ballot()
                    || one.message().equals(other.message());
        }
    }

    // 2. Acceptors vote only for proposals, and remember their latest vote.

    /// Each vote is for a proposal.
    @Proof
    record VoteWasProposed(Votes votes, Packets<Accept> proposals) implements Invariant {
        @Override
        public boolean holds() {
            return votes.cast().stream()
                    .allMatch(castVote -> wasProposed(castVote.vote(), proposals));
        }
    }

    /// Each vote is for a proposer's value.
    @Proof(followsFrom = {VoteWasProposed.class, Validity.class})
    record VoteIsForProposerValue(Votes votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var values = new ConsensusSpec.Bounds(bounds.proposers(), bounds.learners()).values();
            return votes.cast().stream()
                    .allMatch(castVote -> values.contains(castVote.vote().value()));
        }
    }

    /// The ghost variable has each vote that was sent.
    @Proof
    record SentVoteWasCast(Packet<Accepted> sent, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            var vote = new Vote(sent.message().ballot(), sent.message().value());
            return votes.cast().contains(new Cast(sent.source(), vote));
        }
    }

    /// An acceptor stores its latest vote.
    @Proof
    record StoredVoteIsLatest(At<Acceptor> acceptor, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            var storedVote = acceptor.state().vote();
            return storedVote.stream()
                            .allMatch(vote ->
                                    vote.ballot() <= acceptor.state().promised()
                                            && votes.cast().contains(new Cast(acceptor.id(), vote)))
                    && votes.cast().stream()
                            .allMatch(castVote ->
                                    !castVote.acceptor().equals(acceptor.id())
                                            || storedVote.isPresent()
                                                    && castVote.vote().ballot()
                                                            <= storedVote.get().ballot());
        }
    }

    // 3. Promises report real votes, and hide none.

    /// An acceptor never returns to a ballot before a promised one.
    @Proof
    record PromiseIsKept(Packet<Promise> promise, Hosts<Acceptor> acceptors) implements Invariant {
        @Override
        public boolean holds() {
            return acceptors.state(promise.source()).promised() >= promise.message().ballot();
        }
    }

    /// A promise reports an earlier vote of its sender.
    @Proof(uses = StoredVoteIsLatest.class)
    record ReportedVoteWasCast(Packet<Promise> promise, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return promise.message().vote().stream()
                    .allMatch(vote ->
                            vote.ballot() < promise.message().ballot()
                                    && votes.cast().contains(new Cast(promise.source(), vote)));
        }
    }

    /// A promise omits no later vote.
    @Proof(uses = {StoredVoteIsLatest.class, PromiseIsKept.class})
    record PromiseReportsLatestVote(Packet<Promise> promise, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return reportsLatestVote(
                    promise.message().vote(), promise.source(), promise.message().ballot(), votes);
        }
    }

    /// The newest reported vote is for a proposal.
    @Proof(uses = {ReportedVoteWasCast.class, VoteWasProposed.class})
    record NewestVoteWasProposed(At<Proposer> proposer, Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return proposer.state().newest().stream()
                    .allMatch(vote -> wasProposed(vote, proposals));
        }
    }

    /// The newest reported vote covers every acceptor that has promised.
    @Proof(uses = {PromiseReportsLatestVote.class, PromiseIsKept.class})
    record ProposerHasLatestVote(At<Proposer> proposer, At<Acceptor> acceptor, Votes votes)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = proposer.state();
            return !self.promised().contains(acceptor.id())
                    || acceptor.state().promised() >= self.ballot()
                            && reportsLatestVote(
                                    self.newest(), acceptor.id(), self.ballot(), votes);
        }
    }

    // 4. Majorities intersect, so every proposal is safe, and agreement follows.

    /// No other value can be chosen in a ballot before a proposal.
    @Proof(
            uses = {
                MajoritySizeIsCorrect.class,
                ProposerHasLatestVote.class,
                NewestVoteWasProposed.class,
                VoteWasProposed.class,
                OneValuePerBallot.class
            })
    record ProposalIsSafe(Packet<Accept> proposal, Hosts<Acceptor> acceptors, Votes votes)
            implements Invariant {
        @Override
        public boolean holds() {
            return IntStream.range(0, proposal.message().ballot())
                    .allMatch(ballot ->
                            isValueSafeInBallot(
                                    proposal.message().value(), ballot, acceptors, votes));
        }
    }

    /// Every later ballot proposes a chosen value.
    @Proof(followsFrom = ProposalIsSafe.class)
    record LaterProposalsMatchChosen(Packet<Accept> proposal, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return votes.cast().stream()
                    .map(Cast::vote)
                    .filter(vote -> vote.ballot() < proposal.message().ballot())
                    .filter(vote -> vote.value() != proposal.message().value())
                    .allMatch(vote ->
                            votes.cast().stream().filter(it -> it.vote().equals(vote)).count()
                                    < votes.majority());
        }
    }

    /// A learner counts real votes, and learns their value.
    @Proof(uses = {SentVoteWasCast.class, VoteWasProposed.class, OneValuePerBallot.class})
    record CountedVotesWereCast(At<Learner> learner, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            var self = learner.state();
            return self.voters().stream()
                    .allMatch(voter ->
                            votes.cast().stream()
                                    .anyMatch(castVote ->
                                            castVote.acceptor().equals(voter)
                                                    && castVote.vote().ballot() == self.ballot()
                                                    && self.learned().stream()
                                                            .allMatch(
                                                                    castVote.vote().value()
                                                                            ::equals)));
        }
    }
}
