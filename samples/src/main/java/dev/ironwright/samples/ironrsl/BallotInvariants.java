package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// Invariants that relate ballots to their leaders' states, named after IronFleet's lemmas.
public interface BallotInvariants {

    /// A proposer's ballot never decreases.
    record MaxBallotISent1aMonotonic(Change<Replica> replica) implements StepInvariant {
        @Override
        public boolean holds() {
            return proposerBallot(replica.before()).isAtMost(proposerBallot(replica.after()));
        }
    }

    /// A proposer's ballot carries its own index.
    record MaxBallotISent1aHasMeAsProposer(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return proposerBallot(replica.state()).proposerId() == replica.id().index();
        }
    }

    /// The ballot of a 1a message belongs to its sender and is at most the sender's current
    /// ballot.
    record Message1aLeqMaxBallotSenderSent1a(Packet<Message1a> sent, At<Replica> sender)
            implements Invariant {
        @Override
        public boolean holds() {
            return !sent.source().equals(sender.id()) || hasSent1a(sender, sent.message().bal());
        }
    }

    /// The ballot of a StartingPhase2 message belongs to its sender and is at most its current
    /// one.
    record MessageStartingPhase2LeqMaxBallotSenderSent1a(
            Packet<StartingPhase2> sent, At<Replica> sender) implements Invariant {
        @Override
        public boolean holds() {
            return !sent.source().equals(sender.id()) || hasSent1a(sender, sent.message().bal());
        }
    }

    /// The ballot of a 2a message belongs to its sender and is at most the sender's current
    /// ballot.
    record Message2aLeqMaxBallotSenderSent1a(Packet<Message2a> sent, At<Replica> sender)
            implements Invariant {
        @Override
        public boolean holds() {
            return !sent.source().equals(sender.id()) || hasSent1a(sender, sent.message().bal());
        }
    }

    /// A 2a message implies that its ballot's leader reached phase 2.
    record Message2aShowsPrimaryReachedState2(Packet<Message2a> sent, At<Replica> primary)
            implements Invariant {
        @Override
        public boolean holds() {
            return hasReachedPhase2(primary, sent.message().bal());
        }
    }

    /// A 2b message implies that its ballot's leader reached phase 2.
    record Message2bShowsPrimaryReachedState2(Packet<Message2b> sent, At<Replica> primary)
            implements Invariant {
        @Override
        public boolean holds() {
            return hasReachedPhase2(primary, sent.message().bal());
        }
    }

    /// The ballot whose votes a learner counts has reached phase 2.
    record MaxBallotSeenShowsPrimaryReachedState2(At<Replica> learner, At<Replica> primary)
            implements Invariant {
        @Override
        public boolean holds() {
            return learner.state().learner().unexecutedLearnerState().isEmpty()
                    || hasReachedPhase2(primary, learner.state().learner().maxBallotSeen());
        }
    }

    /// The ballot in which a replica's next operation was decided has reached phase 2.
    record NextOpBallotShowsPrimaryReachedState2(At<Replica> executor, At<Replica> primary)
            implements Invariant {
        @Override
        public boolean holds() {
            return executor.state().executor().nextOpToExecute().stream()
                    .allMatch(next -> hasReachedPhase2(primary, next.bal()));
        }
    }

    /// An acceptor takes part in no ballot that its leader has not started.
    record MaxBalLeqMaxBallotPrimarySent1a(At<Replica> acceptor, At<Replica> primary)
            implements Invariant {
        @Override
        public boolean holds() {
            var bal = acceptor.state().acceptor().maxBal();
            return bal.proposerId() != primary.id().index()
                    || bal.isAtMost(proposerBallot(primary.state()));
        }
    }

    /// A leader stores 1b messages only for its current ballot.
    record Received1bPacketsAreFromMaxBallotISent1a(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().proposer().received1bPackets().values().stream()
                    .allMatch(promise -> promise.bal().equals(proposerBallot(replica.state())));
        }
    }

    /// Every 1b message that a leader stores was sent to it.
    record PacketInReceived1bWasSent(At<Replica> replica, Packets<Message1b> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().proposer().received1bPackets().entrySet().stream()
                    .map(it -> new Packet<>(it.getKey(), replica.id(), it.getValue()))
                    .allMatch(sent.all()::contains);
        }
    }

    /// The sender of a 2a message has advanced to a later slot or ballot.
    record Message2aImplicationsForProposerState(Packet<Message2a> sent, At<Replica> sender)
            implements Invariant {
        @Override
        public boolean holds() {
            if (!sent.source().equals(sender.id())) return true;
            var proposer = sender.state().proposer();
            return sent.message().bal().isBefore(proposer.maxBallotISent1a())
                    || sent.message().bal().equals(proposer.maxBallotISent1a())
                            && proposer.currentState() != Phase.PHASE_1
                            && proposer.nextOperationNumberToPropose() > sent.message().opn();
        }
    }

    /// Every 2a message has a well-formed ballot.
    record Message2aHasValidBallot(Packet<Message2a> sent, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var bal = sent.message().bal();
            return bal.seqno() >= 0
                    && bal.proposerId() >= 0
                    && bal.proposerId() < bounds.replicas();
        }
    }

    private static Ballot proposerBallot(Replica replica) {
        return replica.proposer().maxBallotISent1a();
    }

    private static boolean hasSent1a(At<Replica> sender, Ballot bal) {
        return bal.proposerId() == sender.id().index()
                && bal.isAtMost(proposerBallot(sender.state()));
    }

    /// Returns whether the replica has finished phase 1 of `bal`, or is not its proposer.
    private static boolean hasReachedPhase2(At<Replica> primary, Ballot bal) {
        var ownBallot = proposerBallot(primary.state());
        return bal.proposerId() != primary.id().index()
                || bal.isBefore(ownBallot)
                || bal.equals(ownBallot)
                        && primary.state().proposer().currentState() != Phase.PHASE_1;
    }
}
