package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasPromiseOf;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasStarted;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isInPhase2;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.isInOffice;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.phase1End;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.timerStart;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message1a;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeEnterNewViewAndSend1a;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeEnterPhase2;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.BallotsAreWithinView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.PrepareWasSent;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.PromiseWasSent;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.PromisesAreUsable;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.LeaderDeadline;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound for phase 1. Its lemmas follow those of [Phase1Progress].
@ProofOnly
interface Phase1Deadlines {

    /// The leader starts its ballot.
    @Proof(uses = {Synchrony.class, TakePart.class, ProposerFollowsView.class})
    @Helpful(MaybeEnterNewViewAndSend1a.class)
    record StartsInTime(
            At<Replica> leader, Hosts<Replica> replicas, Environment time, Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds) && !hasStarted(leader);
        }

        @Override
        public long due() {
            return timerStart(leader) + maxPeriod();
        }
    }

    /// A live acceptor joins the view.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                PrepareWasSent.class,
                StartsInTime.class
            })
    record JoinsInTime(
            At<Replica> leader,
            At<Replica> replica,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && hasStarted(leader)
                    && isLive(replica)
                    && replica.state().acceptor().maxBal().isBefore(view());
        }

        @Override
        public long due() {
            return timerStart(leader) + maxPeriod() + maxDelay();
        }

        @Helpful
        boolean helps(Packet<Message1a> it) {
            return goes(it, leader, replica) && it.message().bal().equals(view());
        }
    }

    /// The leader records its promise.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                StartsInTime.class,
                JoinsInTime.class
            })
    record PromiseIsInTime(
            At<Replica> leader,
            At<Replica> replica,
            Hosts<Replica> replicas,
            Packets<Message1b> promises,
            Environment time,
            Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && hasStarted(leader)
                    && isLive(replica)
                    && promises.stream().anyMatch(this::helps)
                    && !hasPromiseOf(leader, replica);
        }

        @Override
        public long due() {
            return timerStart(leader) + maxPeriod() + 2L * maxDelay();
        }

        @Helpful
        boolean helps(Packet<Message1b> it) {
            return goes(it, replica, leader) && it.message().bal().equals(view());
        }
    }

    /// The live replicas are a quorum.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                LiveQuorum.class,
                ProposerFollowsView.class,
                PromisesAreUsable.class,
                StartsInTime.class,
                PromiseIsInTime.class
            })
    @Helpful(MaybeEnterPhase2.class)
    record QuorumIsInTime(
            At<Replica> leader, Hosts<Replica> replicas, Environment time, Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds)
                    && hasStarted(leader)
                    && !isInPhase2(leader)
                    && replicas.stream()
                            .allMatch(it ->
                                    !isLive(it)
                                            || proposer(leader)
                                                    .received1bPackets()
                                                    .containsKey(it.id()));
        }

        @Override
        public long due() {
            return phase1End(leader);
        }
    }

    /// Unless some replica leaves the view, its live leader ends phase 1 within two periods and
    /// two delays of the start of its view timer.
    @Proof(
            uses = {
                Synchrony.class,
                ProposerFollowsView.class,
                PromiseWasSent.class,
                BallotsAreWithinView.class,
                ProposedSlotPrecedesNextSlot.class,
                StartsInTime.class,
                JoinsInTime.class,
                PromiseIsInTime.class,
                QuorumIsInTime.class
            },
            set = {"scheduler=free", "fair=true"},
            witness = LivenessTerms.TIMELY_VIEW)
    record Phase1EndsInTime(
            At<Replica> leader, Hosts<Replica> replicas, Environment time, Bounds bounds)
            implements LeaderDeadline {
        @Override
        public boolean pending() {
            return isInOffice(leader, replicas, bounds) && !isInPhase2(leader);
        }

        @Override
        public long due() {
            return timerStart(leader) + 2L * maxDelay() + 2L * maxPeriod();
        }
    }
}
