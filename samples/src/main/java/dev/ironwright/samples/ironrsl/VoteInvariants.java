package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/// Invariants that relate proposals, promises and votes, named after IronFleet's lemmas.
public interface VoteInvariants {

    /// An acceptor has no vote in a ballot higher than its promise.
    record CurrentVoteDoesNotExceedMaxBal(At<Replica> acceptor, long opn) implements Invariant {
        @Override
        public boolean holds() {
            var state = acceptor.state().acceptor();
            return voteOf(acceptor, opn).stream()
                    .allMatch(vote -> vote.maxValueBal().isAtMost(state.maxBal()));
        }
    }

    /// At most one batch is proposed per slot and ballot.
    record Messages2aFromSameBallotAndOperationMatch(Packet<Message2a> one, Packet<Message2a> other)
            implements Invariant {
        @Override
        public boolean holds() {
            return !one.message().bal().equals(other.message().bal())
                    || one.message().opn() != other.message().opn()
                    || one.message().val().equals(other.message().val());
        }
    }

    /// Every proposal is justified by a quorum of promises: either they report no vote for the
    /// slot, or their highest vote is for the proposed batch.
    record Message2aHas1bQuorumPermittingIt(
            Packet<Message2a> sent, Packets<Message1b> promises, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var proposal = sent.message();
            var receivedPromises =
                    promises.stream()
                            .filter(promise -> promise.destination().equals(sent.source()))
                            .map(Packet::message)
                            .filter(promise -> promise.bal().equals(proposal.bal()))
                            .filter(promise -> promise.logTruncationPoint() <= proposal.opn())
                            .toList();
            return quorumReportsNoVote(receivedPromises, proposal)
                    || matchesNewestVote(receivedPromises, proposal);
        }

        private boolean quorumReportsNoVote(List<Message1b> receivedPromises, Message2a proposal) {
            return receivedPromises.stream()
                            .filter(it -> voteOf(it, proposal.opn()).isEmpty())
                            .count()
                    >= bounds.quorum();
        }

        /// Returns whether the newest vote in some quorum of promises is for the proposed batch.
        private boolean matchesNewestVote(List<Message1b> receivedPromises, Message2a proposal) {
            return receivedPromises.stream()
                    .flatMap(promise -> voteOf(promise, proposal.opn()).stream())
                    .filter(vote -> vote.maxVal().equals(proposal.val()))
                    .anyMatch(newest ->
                            countWithoutNewerVote(receivedPromises, proposal, newest)
                                    >= bounds.quorum());
        }

        private static long countWithoutNewerVote(
                List<Message1b> receivedPromises, Message2a proposal, Vote newestVote) {
            return receivedPromises.stream()
                    .filter(promise ->
                            voteOf(promise, proposal.opn()).stream()
                                    .allMatch(it ->
                                            it.maxValueBal().isAtMost(newestVote.maxValueBal())))
                    .count();
        }
    }

    /// A vote that an acceptor keeps is for a batch that was proposed.
    record VoteWithOpnImplies2aSent(At<Replica> acceptor, long opn, Packets<Message2a> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return voteOf(acceptor, opn).stream().allMatch(vote -> wasProposed(sent, opn, vote));
        }
    }

    /// A vote is for a batch that was proposed.
    record Message2bHasCorresponding2aMessage(Packet<Message2b> vote)
            implements Witnessed<Packet<Message2a>> {
        @Override
        public Optional<Packet<Message2a>> witness(Iterable<Packet<Message2a>> sent) {
            var sentVote = vote.message();
            var proposal = new Message2a(sentVote.bal(), sentVote.opn(), sentVote.val());
            return StreamSupport.stream(sent.spliterator(), false)
                    .filter(packet -> packet.message().equals(proposal))
                    .findFirst();
        }
    }

    /// An acceptor retains each vote it has sent, or a newer one, until the slot is truncated.
    record Message2bImplicationsForAcceptorState(Packet<Message2b> sent, At<Replica> sender)
            implements Conjunction {
        @Override
        public List<Part> parts() {
            boolean isSender = sent.source().equals(sender.id());
            var acceptor = sender.state().acceptor();
            var sentVote = sent.message();
            boolean isSlotInLog = sentVote.opn() >= acceptor.logTruncationPoint();
            return List.of(
                    implies(
                            "it takes part in the ballot",
                            isSender,
                            () -> sentVote.bal().isAtMost(acceptor.maxBal())),
                    implies(
                            "it keeps a vote as new",
                            isSender && isSlotInLog,
                            () -> storesVoteOrNewer(sentVote)));
        }

        private boolean storesVoteOrNewer(Message2b sentVote) {
            return voteOf(sender, sentVote.opn())
                    .filter(storedVote -> isAtLeastAsRecent(storedVote, sentVote))
                    .isPresent();
        }

        private static boolean isAtLeastAsRecent(Vote storedVote, Message2b sentVote) {
            return sentVote.bal().isBefore(storedVote.maxValueBal())
                    || sentVote.bal().equals(storedVote.maxValueBal())
                            && sentVote.val().equals(storedVote.maxVal());
        }
    }

    /// Voting again in the same ballot does not change the vote.
    record ActionThatOverwritesVoteWithSameBallotDoesntChangeValue(Change<Replica> acceptor)
            implements StepInvariant {
        @Override
        public boolean holds() {
            var before = acceptor.before().acceptor().votes();
            var after = acceptor.after().acceptor().votes();
            return before.equals(after)
                    || before.entrySet().stream()
                            .allMatch(it ->
                                    sameBallotHasSameValue(it.getValue(), after.get(it.getKey())));
        }

        private static boolean sameBallotHasSameValue(Vote before, @Nullable Vote after) {
            return after == null
                    || !before.maxValueBal().equals(after.maxValueBal())
                    || before.maxVal().equals(after.maxVal());
        }
    }

    /// After a promise, an acceptor changes a reported vote only in the promised ballot or a
    /// higher one.
    record Message1bImplicationsForAcceptorState(
            Packet<Message1b> sent, At<Replica> sender, long opn) implements Invariant {
        @Override
        public boolean holds() {
            if (!sent.source().equals(sender.id())) return true;
            var acceptor = sender.state().acceptor();
            var bal = sent.message().bal();
            var currentVote = voteOf(sender, opn);
            return bal.isAtMost(acceptor.maxBal())
                    && (opn < acceptor.logTruncationPoint()
                            || currentVote.equals(voteOf(sent.message(), opn))
                            || currentVote
                                    .filter(vote -> bal.isAtMost(vote.maxValueBal()))
                                    .isPresent());
        }
    }

    /// An acceptor whose promise reported no vote for a slot has no vote for it in a lower
    /// ballot.
    record Message1bWithoutOpnImplicationsFor2b(Packet<Message1b> promise, Packet<Message2b> vote)
            implements Invariant {
        @Override
        public boolean holds() {
            var sentVote = vote.message();
            return !promise.source().equals(vote.source())
                    || sentVote.opn() < promise.message().logTruncationPoint()
                    || voteOf(promise.message(), sentVote.opn()).isPresent()
                    || promise.message().bal().isAtMost(sentVote.bal());
        }
    }

    /// The vote reported in a promise is the acceptor's latest before the promised ballot.
    record Message1bWithOpnImplicationsFor2b(Packet<Message1b> promise, Packet<Message2b> vote)
            implements Invariant {
        @Override
        public boolean holds() {
            var sentVote = vote.message();
            var reportedVote = voteOf(promise.message(), sentVote.opn());
            return !promise.source().equals(vote.source())
                    || reportedVote.isEmpty()
                    || promise.message().bal().isAtMost(sentVote.bal())
                    || sentVote.bal().isBefore(reportedVote.get().maxValueBal())
                    || reportedVote.get().equals(new Vote(sentVote.bal(), sentVote.val()));
        }
    }

    /// A promise reports only votes from lower ballots.
    record Vote1bMessageIsFromEarlierBallot(Packet<Message1b> promise) implements Invariant {
        @Override
        public boolean holds() {
            return promise.message().votes().values().stream()
                    .allMatch(vote -> vote.maxValueBal().isBefore(promise.message().bal()));
        }
    }

    /// A promise reports only votes for proposed batches.
    record Message1bWithOpnImplies2aSent(Packet<Message1b> promise, Packets<Message2a> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return promise.message().votes().entrySet().stream()
                    .allMatch(it -> wasProposed(sent, it.getKey(), it.getValue()));
        }
    }

    /// Once a batch is chosen for a slot, every higher ballot proposes the same batch.
    record ChosenQuorumAnd2aFromLaterBallotMatchValues(
            Packets<Message2b> votes, Packet<Message2a> sent, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var laterProposal = sent.message();
            return QuorumOf2bs.findQuorums(votes, bounds.quorum())
                    .map(QuorumOf2bs::vote)
                    .filter(chosen -> chosen.opn() == laterProposal.opn())
                    .filter(chosen -> chosen.bal().isBefore(laterProposal.bal()))
                    .allMatch(chosen -> chosen.val().equals(laterProposal.val()));
        }
    }

    /// Agreement: at most one batch is chosen per slot.
    record ChosenQuorumsMatchValue(Packets<Message2b> votes, long opn, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return QuorumOf2bs.findQuorums(votes, bounds.quorum())
                            .map(QuorumOf2bs::vote)
                            .filter(chosen -> chosen.opn() == opn)
                            .map(Message2b::val)
                            .distinct()
                            .count()
                    <= 1;
        }
    }

    private static Optional<Vote> voteOf(At<Replica> acceptor, long opn) {
        return Optional.ofNullable(acceptor.state().acceptor().votes().get(opn));
    }

    private static Optional<Vote> voteOf(Message1b promise, long opn) {
        return Optional.ofNullable(promise.votes().get(opn));
    }

    private static boolean wasProposed(Packets<Message2a> sent, long opn, Vote vote) {
        var proposal = new Message2a(vote.maxValueBal(), opn, vote.maxVal());
        return sent.messages().anyMatch(proposal::equals);
    }
}
