package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.ExecutionInvariants.DecidedOperationWasChosen;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.MessageHandlers;
import dev.ironwright.samples.ironrsl.Proposer;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.SendingInvariants.ReplicaConstantsAllConsistent;
import dev.ironwright.samples.ironrsl.Vote;
import dev.ironwright.samples.ironrsl.VoteInvariants.Message1bWithOpnImplies2aSent;
import dev.ironwright.samples.ironrsl.VoteInvariants.Message2bHasCorresponding2aMessage;
import dev.ironwright.samples.ironrsl.VoteInvariants.Message2bImplicationsForAcceptorState;
import dev.ironwright.samples.ironrsl.VoteInvariants.Messages2aFromSameBallotAndOperationMatch;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The proof that IronRSL chooses at most one batch for each slot.
///
/// It is the argument of Multi-Paxos, with one addition: a promise says nothing about the slots that
/// its sender has truncated, so a leader must not propose there. Batches and the
/// application are opaque, because agreement holds whatever is proposed.
@ProofOnly
@Proof(of = MessageHandlers.ProcessHeartbeat.class, uses = ReplicaConstantsAllConsistent.class)
@Proof(of = Message2bHasCorresponding2aMessage.class)
@Proof(of = ReplicaConstantsAllConsistent.class)
@Proof(
        of = Messages2aFromSameBallotAndOperationMatch.class,
        uses = {
            IronRslLemmas.ProposerOwnsItsBallot.class,
            IronRslLemmas.ProposedSlotPrecedesNextSlot.class
        })
@Proof(
        of = Message2bImplicationsForAcceptorState.class,
        uses = {
            Messages2aFromSameBallotAndOperationMatch.class,
            Message2bHasCorresponding2aMessage.class
        })
@Proof(
        of = Message1bWithOpnImplies2aSent.class,
        uses = {IronRslLemmas.StoredVotesWereProposed.class})
@Proof(of = DecidedOperationWasChosen.class, uses = IronRslLemmas.Received2bsWereSent.class)
interface IronRslLemmas {

    private static boolean wereProposed(Map<Long, Vote> votes, Packets<Message2a> proposals) {
        return votes.entrySet().stream()
                .map(it ->
                        new Message2a(
                                it.getValue().maxValueBal(), it.getKey(), it.getValue().maxVal()))
                .allMatch(proposal -> proposals.messages().anyMatch(proposal::equals));
    }

    /// Returns true if the promise reports this vote or a later one, unless it need not.
    private static boolean reportsVoteIfRequired(Message1b promise, Message2b vote) {
        return promise.bal().isAtMost(vote.bal())
                || vote.opn() < promise.logTruncationPoint()
                || promise.votes().containsKey(vote.opn())
                        && vote.bal().isAtMost(promise.votes().get(vote.opn()).maxValueBal());
    }

    /// Returns the earlier ballots. One more index than there are replicas is harmless, and keeps the
    /// solver from making a new ballot out of every replica that it considers.
    private static Stream<Ballot> ballotsBefore(Ballot end, Hosts<Replica> replicas) {
        return LongStream.rangeClosed(0, end.seqno())
                .boxed()
                .flatMap(seqno ->
                        IntStream.rangeClosed(0, replicas.size())
                                .mapToObj(id -> new Ballot(seqno, id)))
                .filter(ballot -> ballot.isBefore(end));
    }

    /// Counts the replicas that have cast such a vote in the ballot, or can still vote in it.
    private static long countPossibleVoters(
            Ballot ballot,
            Predicate<Message2b> kind,
            Hosts<Replica> replicas,
            Packets<Message2b> votes) {
        return replicas.stream()
                .filter(it ->
                        it.state().acceptor().maxBal().isAtMost(ballot)
                                || votes.sources(vote ->
                                                vote.bal().equals(ballot) && kind.test(vote))
                                        .contains(it.id()))
                .count();
    }

    private static boolean isVoteForOtherBatch(Message2b vote, long opn, RequestBatch batch) {
        return vote.opn() == opn && !vote.val().equals(batch);
    }

    private static boolean mayPropose(Proposer self, Bounds bounds) {
        return self.received1bPackets().size() >= bounds.quorum()
                && self.isAfterLogTruncationPoint()
                && self.received1bPackets().values().stream()
                        .allMatch(promise -> promise.bal().equals(self.maxBallotISent1a()));
    }

    private static Stream<Vote> reportedVotes(Proposer self) {
        long opn = self.nextOperationNumberToPropose();
        return self.received1bPackets().values().stream()
                .flatMap(promise -> Optional.ofNullable(promise.votes().get(opn)).stream());
    }

    static boolean isChosen(Message2b vote, Packets<Message2b> votes, Bounds bounds) {
        return votes.sources(vote::equals).size() >= bounds.quorum();
    }

    // 1. Each ballot has one owner, which proposes once for each slot.

    /// A proposer uses only its own ballots.
    @Proof
    record ProposerOwnsItsBallot(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var ballot = replica.state().proposer().maxBallotISent1a();
            return ballot.proposerId() == replica.id().index() && ballot.seqno() >= 0;
        }
    }

    /// The owner of a ballot knows the slots for which it has proposed.
    @Proof(uses = ProposerOwnsItsBallot.class)
    record ProposedSlotPrecedesNextSlot(Packet<Message2a> sent, Hosts<Replica> replicas)
            implements Invariant {
        @Override
        public boolean holds() {
            var proposal = sent.message();
            var owner = replicas.state(sent.source()).proposer();
            return proposal.bal().proposerId() == sent.source().index()
                    && proposal.bal().seqno() >= 0
                    && (proposal.bal().isBefore(owner.maxBallotISent1a())
                            || proposal.bal().equals(owner.maxBallotISent1a())
                                    && owner.currentState() != Proposer.Phase.PHASE_1
                                    && proposal.opn() < owner.nextOperationNumberToPropose());
        }
    }

    // 2. Promises report real votes, and hide none.

    /// The votes of an acceptor are for proposals.
    @Proof
    record StoredVotesWereProposed(At<Replica> replica, Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return wereProposed(replica.state().acceptor().votes(), proposals);
        }
    }

    /// An acceptor never returns to a ballot before a promised one.
    @Proof
    record PromiseIsKept(Packet<Message1b> promise, Hosts<Replica> replicas) implements Invariant {
        @Override
        public boolean holds() {
            return promise.message()
                    .bal()
                    .isAtMost(replicas.state(promise.source()).acceptor().maxBal());
        }
    }

    /// A promise omits no vote after its truncation point.
    @Proof(uses = {PromiseIsKept.class, Message2bImplicationsForAcceptorState.class})
    record PromiseReportsLatestVotes(Packet<Message1b> promise, Packet<Message2b> vote)
            implements Invariant {
        @Override
        public boolean holds() {
            return !promise.source().equals(vote.source())
                    || reportsVoteIfRequired(promise.message(), vote.message());
        }
    }

    /// The same holds for the promises that a proposer stores.
    @Proof(uses = {PromiseIsKept.class, PromiseReportsLatestVotes.class})
    record Received1bsReportLatestVotes(
            At<Replica> replica, Hosts<Replica> replicas, Packets<Message2b> votes)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().proposer().received1bPackets().entrySet().stream()
                    .allMatch(it ->
                            it.getValue()
                                            .bal()
                                            .isAtMost(
                                                    replicas.state(it.getKey()).acceptor().maxBal())
                                    && votes.stream()
                                            .filter(vote -> vote.source().equals(it.getKey()))
                                            .allMatch(vote ->
                                                    reportsVoteIfRequired(
                                                            it.getValue(), vote.message())));
        }
    }

    /// The votes in stored promises are for proposals.
    @Proof(uses = Message1bWithOpnImplies2aSent.class)
    record Received1bVotesWereProposed(At<Replica> replica, Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().proposer().received1bPackets().values().stream()
                    .allMatch(promise -> wereProposed(promise.votes(), proposals));
        }
    }

    // 3. A quorum of promises meets every quorum of voters, so the proposal is safe.

    /// If no vote is reported for the next slot, no earlier ballot can choose anything there.
    @Proof(followsFrom = Received1bsReportLatestVotes.class)
    record NothingChosenIfNo1bVote(
            At<Replica> replica, Hosts<Replica> replicas, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = replica.state().proposer();
            long opn = self.nextOperationNumberToPropose();
            return !mayPropose(self, bounds)
                    || reportedVotes(self).anyMatch(_ -> true)
                    || ballotsBefore(self.maxBallotISent1a(), replicas)
                            .allMatch(ballot ->
                                    countPossibleVoters(
                                                    ballot, it -> it.opn() == opn, replicas, votes)
                                            < bounds.quorum());
        }
    }

    /// A reported vote agrees with all votes in its ballot.
    @Proof(
            followsFrom = {
                Received1bVotesWereProposed.class,
                Messages2aFromSameBallotAndOperationMatch.class,
                Message2bHasCorresponding2aMessage.class
            })
    record ReportedVoteAgreesWith2bs(At<Replica> replica, Packet<Message2b> other)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = replica.state().proposer();
            return reportedVotes(self)
                    .noneMatch(vote ->
                            vote.maxValueBal().equals(other.message().bal())
                                    && isVoteForOtherBatch(
                                            other.message(),
                                            self.nextOperationNumberToPropose(),
                                            vote.maxVal()));
        }
    }

    /// No ballot from that of the newest reported vote on can choose another batch.
    @Proof(followsFrom = {Received1bsReportLatestVotes.class, ReportedVoteAgreesWith2bs.class})
    record NewestVoteIsSafe(
            At<Replica> replica, Hosts<Replica> replicas, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = replica.state().proposer();
            long opn = self.nextOperationNumberToPropose();
            return !mayPropose(self, bounds)
                    || reportedVotes(self)
                            .filter(newest ->
                                    reportedVotes(self)
                                            .noneMatch(it ->
                                                    newest.maxValueBal()
                                                            .isBefore(it.maxValueBal())))
                            .allMatch(newest ->
                                    ballotsBefore(self.maxBallotISent1a(), replicas)
                                            .filter(ballot ->
                                                    !ballot.isBefore(newest.maxValueBal()))
                                            .allMatch(ballot ->
                                                    bounds.quorum()
                                                            > countPossibleVoters(
                                                                    ballot,
                                                                    it ->
                                                                            isVoteForOtherBatch(
                                                                                    it,
                                                                                    opn,
                                                                                    newest
                                                                                            .maxVal()),
                                                                    replicas,
                                                                    votes)));
        }
    }

    /// No ballot before a proposal can choose another batch.
    @Proof(
            uses = {
                NothingChosenIfNo1bVote.class,
                NewestVoteIsSafe.class,
                Received1bVotesWereProposed.class
            })
    record ProposalIsSafe(
            Packet<Message2a> sent,
            Hosts<Replica> replicas,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var proposal = sent.message();
            return ballotsBefore(proposal.bal(), replicas)
                    .allMatch(ballot ->
                            bounds.quorum()
                                    > countPossibleVoters(
                                            ballot,
                                            it ->
                                                    isVoteForOtherBatch(
                                                            it, proposal.opn(), proposal.val()),
                                            replicas,
                                            votes));
        }
    }

    // 4. Agreement follows, and learners count only real votes.

    /// Every later ballot proposes a chosen batch.
    @Proof(
            followsFrom = {
                ProposalIsSafe.class,
                ProposedSlotPrecedesNextSlot.class,
                Message2bHasCorresponding2aMessage.class
            })
    record LaterProposalsMatchChosen(
            Packet<Message2b> vote,
            Packet<Message2a> later,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return vote.message().opn() != later.message().opn()
                    || !vote.message().bal().isBefore(later.message().bal())
                    || vote.message().val().equals(later.message().val())
                    || !isChosen(vote.message(), votes, bounds);
        }
    }

    /// At most one batch is chosen for a slot: two quorums of votes for it have the same batch.
    @Proof(
            followsFrom = {
                LaterProposalsMatchChosen.class,
                Messages2aFromSameBallotAndOperationMatch.class,
                Message2bHasCorresponding2aMessage.class
            })
    record Agreement(
            Packet<Message2b> one, Packet<Message2b> other, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.message().opn() != other.message().opn()
                    || one.message().val().equals(other.message().val())
                    || !isChosen(one.message(), votes, bounds)
                    || !isChosen(other.message(), votes, bounds);
        }
    }

    /// A learner counts real votes for one batch.
    @Proof(
            uses = {
                Messages2aFromSameBallotAndOperationMatch.class,
                Message2bHasCorresponding2aMessage.class
            })
    record Received2bsWereSent(At<Replica> replica, Packets<Message2b> votes) implements Invariant {
        @Override
        public boolean holds() {
            var learner = replica.state().learner();
            return learner.unexecutedLearnerState().entrySet().stream()
                    .allMatch(it -> {
                        var voters = it.getValue().received2bMessageSenders();
                        var batch = it.getValue().candidateLearnedValue();
                        var vote = new Message2b(learner.maxBallotSeen(), it.getKey(), batch);
                        return !voters.isEmpty() && votes.sources(vote::equals).containsAll(voters);
                    });
        }
    }
}
