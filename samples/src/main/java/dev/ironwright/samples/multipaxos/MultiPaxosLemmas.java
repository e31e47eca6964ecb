package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.multipaxos.MultiPaxos.Bounds;
import dev.ironwright.samples.multipaxos.PaxosMessage.Accept;
import dev.ironwright.samples.multipaxos.PaxosMessage.Accepted;
import dev.ironwright.samples.multipaxos.PaxosMessage.Promise;
import dev.ironwright.samples.multipaxos.Safety.Agreement;
import dev.ironwright.samples.multipaxos.Safety.ChosenSurvives;
import dev.ironwright.samples.multipaxos.Safety.KeepsItsPromise;
import dev.ironwright.samples.multipaxos.Safety.LearnedIsChosen;
import dev.ironwright.samples.multipaxos.Safety.NoGapIsLeft;
import dev.ironwright.samples.multipaxos.Safety.OneValuePerBallot;
import dev.ironwright.samples.multipaxos.Safety.PromiseIsTruthful;
import dev.ironwright.samples.multipaxos.Safety.Validity;
import dev.ironwright.samples.multipaxos.Safety.VotesAreProposed;

import java.util.stream.IntStream;

/// The proof of Multi-Paxos, for any number of hosts, ballots and slots.
///
/// It repeats the proof of `paxos` for each slot. A leader discards its promises when it takes over,
/// so [NoQuorumVotesInFreeSlots] records what they showed about the slots that it fills later.
@ProofOnly
@Proof(of = KeepsItsPromise.class)
@Proof(of = VotesAreProposed.class)
@Proof(of = LearnedIsChosen.class)
@Proof(
        of = Agreement.class,
        followsFrom = {ChosenSurvives.class, VotesAreProposed.class, OneValuePerBallot.class})
@Proof(
        of = ChosenSurvives.class,
        followsFrom = {
            MultiPaxosLemmas.ProposalIsSafe.class,
            MultiPaxosLemmas.ProposalBallotIsPositive.class,
            VotesAreProposed.class
        })
@Proof(
        of = OneValuePerBallot.class,
        uses = {
            MultiPaxosLemmas.LeaderOwnsItsBallot.class,
            MultiPaxosLemmas.ProposedSlotPrecedesNextSlot.class
        })
@Proof(of = Validity.class, uses = MultiPaxosLemmas.MergedVotesWereProposed.class)
@Proof(
        of = PromiseIsTruthful.class,
        uses = {
            MultiPaxosLemmas.StoresSentVoteOrNewer.class,
            MultiPaxosLemmas.PromiseIsKept.class,
            MultiPaxosLemmas.ProposalBallotIsPositive.class
        })
@Proof(of = NoGapIsLeft.class, uses = MultiPaxosLemmas.EarlierSlotsHaveProposals.class)
interface MultiPaxosLemmas {

    private static boolean wereProposed(Votes votes, Packets<Accept> proposals) {
        return votes.bySlot().entrySet().stream()
                .map(it -> new Accept(it.getValue().ballot(), it.getKey(), it.getValue().command()))
                .allMatch(accept -> proposals.messages().anyMatch(accept::equals));
    }

    private static boolean hasVoteAtLeastAsNew(Votes votes, Accepted vote) {
        return votes.voteAt(vote.slot()).stream().anyMatch(it -> it.ballot() >= vote.ballot());
    }

    static boolean ownsBallot(HostId leader, int ballot, Bounds bounds) {
        return Math.floorMod(ballot - 1, bounds.leaders()) == leader.index();
    }

    /// Returns true if no majority has voted, or can still vote, for another command in an earlier
    /// ballot.
    private static boolean isProposalSafe(
            Accept proposal, Hosts<Acceptor> acceptors, Packets<Accepted> votes, Bounds bounds) {
        return IntStream.range(0, proposal.ballot())
                .noneMatch(ballot ->
                        bounds.isMajority(
                                (int)
                                        acceptors.stream()
                                                .filter(it ->
                                                        it.state().promised() <= ballot
                                                                || votes.sources(vote ->
                                                                                vote.ballot()
                                                                                                == ballot
                                                                                        && vote
                                                                                                        .slot()
                                                                                                == proposal
                                                                                                        .slot()
                                                                                        && vote
                                                                                                        .command()
                                                                                                != proposal
                                                                                                        .command())
                                                                        .contains(it.id()))
                                                .count()));
    }

    // 1. Each ballot has one owner, which proposes once for each slot.

    /// A leader uses only its own ballots.
    @Proof
    record LeaderOwnsItsBallot(At<Leader> leader, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return leader.state().ballot() == 0
                    ? leader.state().promised().isEmpty() && !leader.state().leads()
                    : ownsBallot(leader.id(), leader.state().ballot(), bounds);
        }
    }

    /// Nothing is proposed in ballot 0.
    @Proof(uses = LeaderOwnsItsBallot.class)
    record ProposalBallotIsPositive(Packet<Accept> proposal) implements Invariant {
        @Override
        public boolean holds() {
            return proposal.message().ballot() >= 1;
        }
    }

    /// The owner of a ballot knows the slots for which it has proposed.
    @Proof(uses = LeaderOwnsItsBallot.class)
    record ProposedSlotPrecedesNextSlot(Packet<Accept> proposal, At<Leader> leader, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var accept = proposal.message();
            return !ownsBallot(leader.id(), accept.ballot(), bounds)
                    || accept.ballot() < leader.state().ballot()
                    || accept.ballot() == leader.state().ballot()
                            && accept.slot() < leader.state().next();
        }
    }

    /// A leader has proposed for every slot before its next one.
    @Proof
    record EarlierSlotsHaveProposals(At<Leader> leader, int slot, Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return slot >= leader.state().next()
                    || proposals
                            .messages()
                            .anyMatch(it ->
                                    it.ballot() == leader.state().ballot() && it.slot() == slot);
        }
    }

    // 2. Promises report real votes, and hide none.

    /// An acceptor stores a vote that is as late as each that it has sent.
    @Proof
    record StoresSentVoteOrNewer(Packet<Accepted> vote, Hosts<Acceptor> acceptors)
            implements Invariant {
        @Override
        public boolean holds() {
            var voter = acceptors.state(vote.source());
            return vote.message().ballot() <= voter.promised()
                    && hasVoteAtLeastAsNew(voter.votes(), vote.message());
        }
    }

    /// An acceptor never returns to a ballot before a promised one.
    @Proof
    record PromiseIsKept(Packet<Promise> promise, Hosts<Acceptor> acceptors) implements Invariant {
        @Override
        public boolean holds() {
            return acceptors.state(promise.source()).promised() >= promise.message().ballot();
        }
    }

    /// The votes of an acceptor are for proposals.
    @Proof
    record StoredVotesWereProposed(At<Acceptor> acceptor, Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return wereProposed(acceptor.state().votes(), proposals);
        }
    }

    /// The votes in a promise are for proposals.
    @Proof(uses = StoredVotesWereProposed.class)
    record ReportedVotesWereProposed(Packet<Promise> promise, Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return wereProposed(promise.message().votes(), proposals);
        }
    }

    /// The votes that a leader has merged are for proposals.
    @Proof(uses = ReportedVotesWereProposed.class)
    record MergedVotesWereProposed(At<Leader> leader, Packets<Accept> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return wereProposed(leader.state().votes(), proposals);
        }
    }

    /// The merged votes cover every acceptor that has promised.
    @Proof(
            uses = {
                PromiseIsTruthful.class,
                PromiseIsKept.class,
                VotesAreProposed.class,
                ProposalBallotIsPositive.class
            })
    record MergedVotesAreLatest(At<Leader> leader, At<Acceptor> acceptor, Packets<Accepted> votes)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            return !self.promised().contains(acceptor.id())
                    || acceptor.state().promised() >= self.ballot()
                            && votes.stream()
                                    .filter(vote -> vote.source().equals(acceptor.id()))
                                    .filter(vote -> vote.message().ballot() < self.ballot())
                                    .allMatch(vote ->
                                            hasVoteAtLeastAsNew(self.votes(), vote.message()));
        }
    }

    // 3. Majorities intersect, so every proposal is safe, and agreement follows.

    /// A majority has promised a leader, and has no earlier vote in a free slot.
    @Proof(uses = MergedVotesAreLatest.class)
    record NoQuorumVotesInFreeSlots(
            At<Leader> leader, Hosts<Acceptor> acceptors, Packets<Accepted> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            var voters =
                    votes.sources(it -> it.ballot() < self.ballot() && it.slot() >= self.next());
            return !self.leads()
                    || bounds.isMajority(
                            (int)
                                    acceptors.stream()
                                            .filter(it -> it.state().promised() >= self.ballot())
                                            .filter(it -> !voters.contains(it.id()))
                                            .count());
        }
    }

    /// No other command can be chosen in a ballot before a proposal.
    @Proof(
            uses = {
                NoQuorumVotesInFreeSlots.class,
                MergedVotesAreLatest.class,
                MergedVotesWereProposed.class,
                VotesAreProposed.class,
                OneValuePerBallot.class
            })
    record ProposalIsSafe(
            Packet<Accept> proposal,
            Hosts<Acceptor> acceptors,
            Packets<Accepted> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return isProposalSafe(proposal.message(), acceptors, votes, bounds);
        }
    }
}
