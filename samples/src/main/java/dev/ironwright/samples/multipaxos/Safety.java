package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.multipaxos.PaxosMessage.Accept;
import dev.ironwright.samples.multipaxos.PaxosMessage.Accepted;
import dev.ironwright.samples.multipaxos.PaxosMessage.Promise;
import dev.ironwright.samples.multipaxos.Votes.Command;
import dev.ironwright.samples.multipaxos.Votes.Vote;

import java.util.Optional;
import java.util.stream.StreamSupport;

/// The safety properties of Multi-Paxos.
///
/// The network retains every packet, so claims derive the chosen commands from the votes in it.
interface Safety {

    private static boolean isChosen(
            Accepted vote, Packets<Accepted> votes, MultiPaxos.Bounds bounds) {
        return bounds.isMajority(votes.sources(vote::equals).size());
    }

    /// At most one command is chosen per slot, across all ballots.
    record Agreement(Packets<Accepted> votes, int slot, MultiPaxos.Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return votes.messages()
                            .filter(vote -> vote.slot() == slot && isChosen(vote, votes, bounds))
                            .map(Accepted::command)
                            .distinct()
                            .count()
                    <= 1;
        }
    }

    /// In a ballot at most one command is proposed for a slot.
    record OneValuePerBallot(Packet<Accept> one, Packet<Accept> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.message().ballot() != other.message().ballot()
                    || one.message().slot() != other.message().slot()
                    || one.message().command() == other.message().command();
        }
    }

    /// Once a command is chosen for a slot, every higher ballot proposes that command.
    record ChosenSurvives(
            Packets<Accepted> votes, Packet<Accept> proposal, MultiPaxos.Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var laterProposal = proposal.message();
            return votes.messages()
                    .filter(vote ->
                            vote.slot() == laterProposal.slot()
                                    && vote.ballot() < laterProposal.ballot())
                    .filter(vote -> vote.command() != laterProposal.command())
                    .noneMatch(vote -> isChosen(vote, votes, bounds));
        }
    }

    /// Every proposal is a client's command or a no-op.
    record Validity(Packet<Accept> proposal) implements Witnessed<At<Leader>> {
        @Override
        public Optional<At<Leader>> witness(Iterable<At<Leader>> leaders) {
            var command = proposal.message().command();
            return StreamSupport.stream(leaders.spliterator(), false)
                    .filter(it -> command == Command.NO_OP || command == Command.of(it.id()))
                    .findFirst();
        }
    }

    /// An acceptor votes only for what the leader of that ballot has proposed.
    record VotesAreProposed(Packet<Accepted> vote) implements Witnessed<Packet<Accept>> {
        @Override
        public Optional<Packet<Accept>> witness(Iterable<Packet<Accept>> proposals) {
            var sentVote = vote.message();
            var proposal = new Accept(sentVote.ballot(), sentVote.slot(), sentVote.command());
            return StreamSupport.stream(proposals.spliterator(), false)
                    .filter(it -> it.message().equals(proposal))
                    .findFirst();
        }
    }

    /// Only chosen values are learned.
    record LearnedIsChosen(
            At<Learner> learner, Packets<Accepted> votes, int slot, MultiPaxos.Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var learnedCommand = learner.state().learned().get(slot);
            return learnedCommand == null
                    || votes.messages()
                            .filter(vote -> vote.slot() == slot && vote.command() == learnedCommand)
                            .anyMatch(vote -> isChosen(vote, votes, bounds));
        }
    }

    /// An acceptor never votes below its promise.
    record KeepsItsPromise(Change<Acceptor> acceptor, int slot) implements StepInvariant {
        @Override
        public boolean holds() {
            var before = acceptor.before();
            var after = acceptor.after();
            return after.promised() >= before.promised()
                    && (after.votes().voteAt(slot).equals(before.votes().voteAt(slot))
                            || after.votes().voteAt(slot).map(Vote::ballot).orElse(0)
                                    >= before.promised());
        }
    }

    /// A promise reports a vote at least as recent as any that its sender casts in a lower
    /// ballot.
    record PromiseIsTruthful(Packet<Promise> promise, Packet<Accepted> vote) implements Invariant {
        @Override
        public boolean holds() {
            var sentVote = vote.message();
            var reportedBallot =
                    promise.message().votes().voteAt(sentVote.slot()).map(Vote::ballot).orElse(0);
            return !vote.source().equals(promise.source())
                    || sentVote.ballot() >= promise.message().ballot()
                    || sentVote.ballot() <= reportedBallot;
        }
    }

    /// A leader that proposes for a slot has proposed for all earlier slots in the same ballot.
    record NoGapIsLeft(Packet<Accept> proposal, int slot) implements Witnessed<Packet<Accept>> {
        @Override
        public Optional<Packet<Accept>> witness(Iterable<Packet<Accept>> proposals) {
            int earlierSlot = Math.min(slot, proposal.message().slot());
            return StreamSupport.stream(proposals.spliterator(), false)
                    .filter(it -> it.message().ballot() == proposal.message().ballot())
                    .filter(it -> it.message().slot() == earlierSlot)
                    .findFirst();
        }
    }
}
