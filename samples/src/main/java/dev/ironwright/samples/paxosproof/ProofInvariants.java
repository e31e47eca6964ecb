package dev.ironwright.samples.paxosproof;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.paxosproof.PaxosProof.Accept;
import dev.ironwright.samples.paxosproof.PaxosProof.Accepted;
import dev.ironwright.samples.paxosproof.PaxosProof.Acceptor;
import dev.ironwright.samples.paxosproof.PaxosProof.Bounds;
import dev.ironwright.samples.paxosproof.PaxosProof.Prepare;
import dev.ironwright.samples.paxosproof.PaxosProof.Promise;
import dev.ironwright.samples.paxosproof.PaxosProof.Proposer;
import dev.ironwright.samples.paxosproof.PaxosProof.Vote;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/// The conjuncts of the inductive invariant of Paxos, adapted from IronFleet's lemmas. A value
/// counts as proposed if the state of the ballot's proposer records it.
interface ProofInvariants {

    /// True when these two are a majority's votes for one value in one ballot. Larger
    /// majorities are the subject of [MajorityInvariants].
    static boolean areMajorityVotes(Packet<Accepted> one, Packet<Accepted> other, Bounds bounds) {
        return one.message().equals(other.message())
                && bounds.isMajority(Set.copyOf(List.of(one.source(), other.source())).size());
    }

    private static Vote voteOf(Packet<Accepted> accepted) {
        return new Vote(accepted.message().ballot(), accepted.message().value());
    }

    /// Returns whether the vote `knownVote` equals the vote `sentVote` or has a higher ballot.
    private static boolean isSameOrNewerVote(Optional<Vote> knownVote, Vote sentVote) {
        return knownVote.isPresent()
                && (knownVote.get().ballot() > sentVote.ballot()
                        || knownVote.get().equals(sentVote));
    }

    /// Checks that a vote cast in this proposer's ballot is for the value that it proposed.
    private static boolean wasProposed(Optional<Vote> vote, At<Proposer> proposer) {
        return vote.isEmpty()
                || vote.get().ballot() != PaxosProof.ballotOf(proposer.id())
                || proposer.state().proposed().equals(Optional.of(vote.get().value()));
    }

    /// A proposer sends Prepare only for its own ballot.
    record PrepareIsOwn(Packet<Prepare> prepare) implements Invariant {
        @Override
        public boolean holds() {
            return prepare.message().ballot() == PaxosProof.ballotOf(prepare.source());
        }
    }

    /// An acceptor's state reflects every promise that it sent:
    /// `lemma_1bMessageImplicationsForAcceptorState`.
    record PromiseIsKept(Packet<Promise> promise, At<Acceptor> acceptor) implements Invariant {
        @Override
        public boolean holds() {
            return !promise.source().equals(acceptor.id())
                    || acceptor.state().promised() >= promise.message().ballot();
        }
    }

    /// An acceptor's vote does not exceed its promise: `lemma_CurrentVoteDoesNotExceedMaxBal`.
    record VoteWithinPromise(At<Acceptor> acceptor) implements Invariant {
        @Override
        public boolean holds() {
            var vote = acceptor.state().vote();
            return vote.isEmpty() || vote.get().ballot() <= acceptor.state().promised();
        }
    }

    /// A promise reports a vote from a lower ballot: `lemma_Vote1bMessageIsFromEarlierBallot`.
    record PromiseTellsOlder(Packet<Promise> promise) implements Invariant {
        @Override
        public boolean holds() {
            var vote = promise.message().vote();
            return vote.isEmpty() || vote.get().ballot() < promise.message().ballot();
        }
    }

    /// The vote in a promise was proposed: `lemma_1bMessageWithOpnImplies2aSent`.
    record PromiseTellsProposed(Packet<Promise> promise, At<Proposer> proposer)
            implements Invariant {
        @Override
        public boolean holds() {
            return wasProposed(promise.message().vote(), proposer);
        }
    }

    /// A promise reports its sender's latest vote: `lemma_1bMessageWithOpnImplicationsFor2b`
    /// and `lemma_1bMessageWithoutOpnImplicationsFor2b`.
    record PromiseIsTruthful(Packet<Promise> promise, Packet<Accepted> accepted)
            implements Invariant {
        @Override
        public boolean holds() {
            return !promise.source().equals(accepted.source())
                    || accepted.message().ballot() >= promise.message().ballot()
                    || isSameOrNewerVote(promise.message().vote(), voteOf(accepted));
        }
    }

    /// A ballot has one value, its proposer's: `lemma_2aMessagesFromSameBallotAndOperationMatch`.
    record AcceptIsProposed(Packet<Accept> accept, At<Proposer> proposer) implements Invariant {
        @Override
        public boolean holds() {
            var vote = new Vote(accept.message().ballot(), accept.message().value());
            return wasProposed(Optional.of(vote), proposer);
        }
    }

    /// Every vote has a matching proposal: `lemma_2bMessageHasCorresponding2aMessage`.
    record AcceptedWasAsked(Packet<Accepted> accepted) implements Witnessed<Packet<Accept>> {
        @Override
        public Optional<Packet<Accept>> witness(Iterable<Packet<Accept>> accepts) {
            var matchingAccept =
                    new Accept(accepted.message().ballot(), accepted.message().value());
            return StreamSupport.stream(accepts.spliterator(), false)
                    .filter(each -> each.message().equals(matchingAccept))
                    .findFirst();
        }
    }

    /// An acceptor stores each vote that it sent, or a later one:
    /// `lemma_2bMessageImplicationsForAcceptorState`.
    record VoteIsRemembered(Packet<Accepted> accepted, At<Acceptor> acceptor) implements Invariant {
        @Override
        public boolean holds() {
            return !accepted.source().equals(acceptor.id())
                    || isSameOrNewerVote(acceptor.state().vote(), voteOf(accepted));
        }
    }

    /// An acceptor's stored vote was proposed: `lemma_VoteWithOpnImplies2aSent`.
    record VoteWasProposed(At<Acceptor> acceptor, At<Proposer> proposer) implements Invariant {
        @Override
        public boolean holds() {
            return wasProposed(acceptor.state().vote(), proposer);
        }
    }

    /// A vote reported to a proposer was proposed in a lower ballot:
    /// `lemma_PacketInReceived1bWasSent`.
    record NewestWasProposed(At<Proposer> hearer, At<Proposer> proposer) implements Invariant {
        @Override
        public boolean holds() {
            var newestVote = hearer.state().newest();
            return newestVote.isEmpty()
                    || newestVote.get().ballot() < PaxosProof.ballotOf(hearer.id())
                            && wasProposed(newestVote, proposer);
        }
    }

    /// An acceptor counted by a proposer has promised at least its ballot:
    /// `lemma_Received1bPacketsAreFromMaxBallotISent1a`.
    record HeardIsKept(At<Proposer> proposer, At<Acceptor> acceptor) implements Invariant {
        @Override
        public boolean holds() {
            return !proposer.state().promised().contains(acceptor.id())
                    || acceptor.state().promised() >= PaxosProof.ballotOf(proposer.id());
        }
    }

    /// A proposer's latest known vote covers all earlier votes of the acceptors that promised.
    record HeardIsTruthful(At<Proposer> proposer, Packet<Accepted> accepted) implements Invariant {
        @Override
        public boolean holds() {
            return !proposer.state().promised().contains(accepted.source())
                    || accepted.message().ballot() >= PaxosProof.ballotOf(proposer.id())
                    || isSameOrNewerVote(proposer.state().newest(), voteOf(accepted));
        }
    }

    /// A proposal has a majority that permits it: `lemma_2aMessageHas1bQuorumPermittingIt`.
    record ProposalIsPermitted(At<Proposer> proposer, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var self = proposer.state();
            return self.proposed().isEmpty()
                    || bounds.isMajority(self.promised().size())
                            && (self.newest().isEmpty()
                                    || self.newest().get().value() == self.proposed().get());
        }
    }

    /// Every later ballot proposes the chosen value:
    /// `lemma_ChosenQuorumAnd2aFromLaterBallotMatchValues`.
    record ChosenIsProposed(
            Packet<Accepted> one, Packet<Accepted> other, At<Proposer> later, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !areMajorityVotes(one, other, bounds)
                    || PaxosProof.ballotOf(later.id()) <= one.message().ballot()
                    || later.state().proposed().isEmpty()
                    || later.state().proposed().get() == one.message().value();
        }
    }

    /// At most one value is chosen: `lemma_ChosenQuorumsMatchValue`.
    record Agreement(
            Packet<Accepted> one,
            Packet<Accepted> other,
            Packet<Accepted> another,
            Packet<Accepted> last,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !areMajorityVotes(one, other, bounds)
                    || !areMajorityVotes(another, last, bounds)
                    || one.message().value() == another.message().value();
        }
    }
}
