package dev.ironwright.samples.paxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.paxos.Paxos.Accept;
import dev.ironwright.samples.paxos.Paxos.Acceptor;
import dev.ironwright.samples.paxos.Paxos.Bounds;
import dev.ironwright.samples.paxos.Paxos.Learner;
import dev.ironwright.samples.paxos.Paxos.Promise;
import dev.ironwright.samples.paxos.Paxos.Proposer;
import dev.ironwright.samples.paxos.Paxos.Vote;
import dev.ironwright.samples.paxos.Paxos.Votes;

import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/// The claims about [Paxos]: its safety, the goals that a search must reach, and its end states.
///
/// [Agreement] is the main one. [KeepsItsPromise] and [PromiseIsTruthful] are the two facts about
/// acceptors on which it rests.
interface PaxosClaims {

    /// At most one value is chosen, across all ballots.
    record Agreement(Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return votes.chosen().size() <= 1;
        }
    }

    /// Every proposed value is the input of some proposer.
    record Validity(Packet<Accept> proposal) implements Witnessed<At<Proposer>> {
        @Override
        public Optional<At<Proposer>> witness(Iterable<At<Proposer>> proposers) {
            return StreamSupport.stream(proposers.spliterator(), false)
                    .filter(proposer -> proposer.state().wants() == proposal.message().value())
                    .findFirst();
        }
    }

    /// Only chosen values are learned.
    record LearnedIsChosen(At<Learner> learner, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return learner.state().learned().stream().allMatch(votes.chosen()::contains);
        }
    }

    /// Paxos refines the consensus specification: a value is chosen and then learned.
    record RefinesConsensus(Votes votes, Hosts<Learner> learners, Bounds bounds)
            implements Refinement<ConsensusSpec.Consensus> {
        @Override
        public Specified specification() {
            return new ConsensusSpec()
                    .within(new ConsensusSpec.Bounds(bounds.proposers(), bounds.learners()));
        }

        @Override
        public ConsensusSpec.Consensus abstraction() {
            return new ConsensusSpec.Consensus(
                    votes.chosen(), learners.states().map(Learner::learned).toList());
        }
    }

    /// A learner learns a value only after receiving votes from a majority.
    record LearnedFromMajority(At<Learner> learner, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return learner.state().learned().isEmpty()
                    || learner.state().voters().size() >= votes.majority();
        }
    }

    /// An acceptor never votes below its promise.
    record KeepsItsPromise(Change<Acceptor> acceptor) implements StepConjunction {
        @Override
        public List<Part> parts() {
            var before = acceptor.before();
            var after = acceptor.after();
            boolean hasNewVote = !after.vote().equals(before.vote());
            return List.of(
                    part("promises grow", after.promised() >= before.promised()),
                    implies(
                            "votes are as new as the promise",
                            hasNewVote,
                            () -> respectsPromise(after)));
        }

        private boolean respectsPromise(Acceptor after) {
            return after.vote().map(Vote::ballot).orElse(0) >= acceptor.before().promised();
        }
    }

    /// A promise always reports its sender's latest vote in any lower ballot.
    record PromiseIsTruthful(Packet<Promise> promise, Votes votes) implements Invariant {
        @Override
        public boolean holds() {
            return votes.newestVoteBefore(promise.source(), promise.message().ballot())
                    .equals(promise.message().vote());
        }
    }

    /// A learner learns a value.
    record ValueIsLearned(At<Learner> learner) implements Reachable {
        @Override
        public boolean holds() {
            return learner.state().learned().isPresent();
        }
    }

    /// A proposer adopts another proposer's value, if the bounds allow two to run.
    record AdoptsAVote(At<Proposer> proposer, Packet<Accept> proposal, Bounds bounds)
            implements Reachable {
        @Override
        public boolean holds() {
            return Math.min(bounds.proposers(), bounds.lastBallot()) == 1
                    || proposal.source().equals(proposer.id())
                            && proposal.message().value() != proposer.state().wants();
        }
    }

    /// A value is learned while one acceptor takes no part.
    @When("toleratesOneFailure")
    record OneIsSilent(At<Acceptor> silent, At<Learner> learner) implements Reachable {
        @Override
        public boolean holds() {
            return silent.state().promised() == 0 && learner.state().learned().isPresent();
        }
    }

    /// A proposer retries in its next ballot after its previous ballot received a vote.
    @When("allowsProposerRetry")
    record TriesAgain(Packet<Accept> proposal, Votes votes, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            int last = proposal.message().ballot() - bounds.proposers();
            return votes.cast().stream().anyMatch(castVote -> castVote.vote().ballot() == last);
        }
    }

    /// The model may terminate once the proposers have used all their ballots.
    record BallotsUsed(At<Proposer> proposer, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return proposer.state().nextBallot(proposer.id(), bounds) > bounds.lastBallot();
        }
    }
}
