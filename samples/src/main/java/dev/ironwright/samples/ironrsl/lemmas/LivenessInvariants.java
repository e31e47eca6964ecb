package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isInPhase2;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.leads;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.nextSlot;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.someHasLeft;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.viewOf;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;
import dev.ironwright.samples.ironrsl.RslMessage.Message1a;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;

/// The invariants of the liveness proof about views and phase 1. They need no assumption.
@ProofOnly
interface LivenessInvariants {

    /// A proposer is active exactly while its ballot is its view.
    @Proof
    record ProposerFollowsView(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            var ballot = proposer(replica).maxBallotISent1a();
            return ballot.isAtMost(viewOf(replica))
                    && viewOf(replica).seqno() >= 1
                    && (proposer(replica).currentState() != Phase.NOT_LEADER)
                            == ballot.equals(viewOf(replica));
        }
    }

    /// No ballot is beyond all views.
    @Proof
    record BallotsAreWithinView(
            Hosts<Replica> replicas,
            Packets<Message1a> prepares,
            Packets<Message2a> proposals,
            Packets<Message2b> votes,
            Packets<AppStateSupply> supplies)
            implements Invariant {
        @Override
        public boolean holds() {
            return someHasLeft(replicas)
                    || prepares.messages().allMatch(it -> it.bal().isAtMost(view()))
                            && proposals.messages().allMatch(it -> it.bal().isAtMost(view()))
                            && votes.messages().allMatch(it -> it.bal().isAtMost(view()))
                            && supplies.messages().allMatch(it -> it.bal().isAtMost(view()))
                            && replicas.states()
                                    .allMatch(it ->
                                            it.acceptor().maxBal().isAtMost(view())
                                                    && it.learner().maxBallotSeen().isAtMost(view())
                                                    && it.executor()
                                                            .maxBalReflected()
                                                            .isAtMost(view())
                                                    && it.executor().nextOpToExecute().stream()
                                                            .allMatch(op ->
                                                                    op.bal().isAtMost(view())));
        }
    }

    /// An active proposer has sent 1a to all.
    @Proof
    record PrepareWasSent(At<Replica> leader, At<Replica> replica, Packets<Message1a> prepares)
            implements Invariant {
        @Override
        public boolean holds() {
            var prepare = new Message1a(proposer(leader).maxBallotISent1a());
            return proposer(leader).currentState() == Phase.NOT_LEADER
                    || prepares.stream()
                            .anyMatch(it ->
                                    goes(it, leader, replica) && it.message().equals(prepare));
        }
    }

    /// Only the owner of a ballot sends its 1a.
    @Proof
    record PrepareIsFromOwner(Packet<Message1a> prepare) implements Invariant {
        @Override
        public boolean holds() {
            return prepare.source().index() == prepare.message().bal().proposerId();
        }
    }

    /// An acceptor joins the view by a promise, unless phase 2 has begun.
    @Proof(uses = PrepareIsFromOwner.class)
    record PromiseWasSent(
            At<Replica> leader,
            At<Replica> replica,
            Packets<Message1b> promises,
            Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return !leads(leader)
                    || view().seqno() < 1
                    || !replica.state().acceptor().maxBal().equals(view())
                    || promises.stream()
                            .anyMatch(it ->
                                    goes(it, replica, leader) && it.message().bal().equals(view()))
                    || proposals.messages().anyMatch(it -> it.bal().equals(view()));
        }
    }

    /// No stored promise keeps a leader from proposing.
    @Proof
    record PromisesAreUsable(At<Replica> leader) implements Invariant {
        @Override
        public boolean holds() {
            var self = proposer(leader);
            return self.received1bPackets().values().stream()
                    .allMatch(it ->
                            it.bal().equals(self.maxBallotISent1a())
                                    && it.logTruncationPoint() <= logStart(leader)
                                    && (self.currentState() != Phase.PHASE_2
                                            || it.logTruncationPoint() <= nextSlot(leader)));
        }
    }

    /// A leader keeps its promises in phase 2.
    @Proof
    record Phase2HasQuorum(At<Replica> leader, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return proposer(leader).currentState() != Phase.PHASE_2
                    || proposer(leader).received1bPackets().size() >= bounds.quorum();
        }
    }

    /// A leader in phase 2 has announced it to all.
    @Proof
    record StartWasSent(At<Replica> leader, At<Replica> replica, Packets<StartingPhase2> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            return !isInPhase2(leader)
                    || starts.stream()
                            .anyMatch(it ->
                                    goes(it, leader, replica) && it.message().bal().equals(view()));
        }
    }

    /// A ballot does not return to phase 1.
    @Proof
    record StartEndsPhase1(Packet<StartingPhase2> start, At<Replica> leader) implements Invariant {
        @Override
        public boolean holds() {
            var ballot = proposer(leader).maxBallotISent1a();
            return !start.source().equals(leader.id())
                    || start.message().bal().isBefore(ballot)
                    || start.message().bal().equals(ballot)
                            && proposer(leader).currentState() != Phase.PHASE_1;
        }
    }

    /// A leader has sent to all a proposal for each slot since the start of phase 2.
    @Proof(uses = StartEndsPhase1.class)
    record ProposalsLeaveNoGap(
            Packet<StartingPhase2> start,
            At<Replica> leader,
            At<Replica> other,
            @In("positions") long opn,
            Packets<Message2a> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            return !start.source().equals(leader.id())
                    || !start.message().bal().equals(view())
                    || !isInPhase2(leader)
                    || opn < start.message().logTruncationPoint()
                    || opn >= nextSlot(leader)
                    || proposals.stream()
                            .anyMatch(it ->
                                    goes(it, leader, other)
                                            && it.message().bal().equals(view())
                                            && it.message().opn() == opn);
        }
    }

    /// Neither the log nor the next slot falls behind the first slot.
    @Proof(uses = StartEndsPhase1.class)
    record FirstSlotIsLeast(At<Replica> leader, Packet<StartingPhase2> start) implements Invariant {
        @Override
        public boolean holds() {
            long first = start.message().logTruncationPoint();
            return !start.source().equals(leader.id())
                    || !start.message().bal().equals(view())
                    || !isInPhase2(leader)
                    || first <= logStart(leader) && first <= nextSlot(leader);
        }
    }
}
