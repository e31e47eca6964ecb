package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasDecided;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isVote;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxDelay;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeMakeDecision;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyListStaysEmpty;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.BallotsAreWithinView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposalsLeaveNoGap;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProposalDeadlines.ProposalIsInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotDeadlines.ReachesInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotStep;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanGrows;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanIsNotNegative;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound within which a live replica decides a slot.
@ProofOnly
interface DecisionDeadlines {

    static boolean hasCounted(At<Replica> leader, At<Replica> voter, long opn) {
        var learner = leader.state().learner();
        return hasDecided(leader, opn)
                || learner.maxBallotSeen().equals(view())
                        && learner.learnerTupleAt(opn).stream()
                                .anyMatch(it -> it.received2bMessageSenders().contains(voter.id()));
    }

    /// A live acceptor votes.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                BallotsAreWithinView.class,
                ProposalIsInTime.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class})
    record AcceptsInTime(
            At<Replica> leader,
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<Message2b> votes,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn)
                    && isLive(other)
                    && proposals.stream().anyMatch(this::helps)
                    && votes.stream().noneMatch(it -> isVote(it, other, replica, opn));
        }

        @Override
        public long due() {
            return proposalTime(opn) + maxDelay();
        }

        @Helpful
        boolean helps(Packet<Message2a> it) {
            return goes(it, leader, other)
                    && it.message().bal().equals(view())
                    && it.message().opn() == opn;
        }
    }

    /// A live learner counts the vote, and does so again if a truncation evicts it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                BallotsAreWithinView.class,
                ProposedSlotPrecedesNextSlot.class,
                AcceptsInTime.class,
                LogsAreBounded.class,
                ReachesInTime.class,
                DecisionIsInTime.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class, SpanGrows.class})
    record LearnsInTime(
            At<Replica> leader,
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<Message2b> votes,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn)
                    && isLive(replica)
                    && isLive(other)
                    && votes.stream().anyMatch(this::helps)
                    && !hasCounted(replica, other, opn);
        }

        @Override
        public long due() {
            return countingTime(replica, opn);
        }

        @Helpful
        boolean helps(Packet<Message2b> it) {
            return isVote(it, other, replica, opn);
        }
    }

    /// The votes of the live replicas suffice.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                LiveQuorum.class,
                BallotsAreWithinView.class,
                ReachesInTime.class,
                LearnsInTime.class,
                LogsAreBounded.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class, SpanGrows.class})
    @Helpful(MaybeMakeDecision.class)
    record DecidesInTime(
            At<Replica> replica,
            At<Replica> leader,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn)
                    && isLive(replica)
                    && executed(replica) == opn
                    && !hasDecided(replica, opn)
                    && replicas.stream()
                            .allMatch(it -> !isLive(it) || hasCounted(replica, it, opn));
        }

        @Override
        public long due() {
            return countingTime(replica, opn) + maxPeriod();
        }
    }

    /// These steps together.
    @Proof(
            uses = {
                CloseClocks.class,
                ProposalsLeaveNoGap.class,
                ProposalIsInTime.class,
                AcceptsInTime.class,
                LearnsInTime.class,
                DecidesInTime.class,
                LogsAreBounded.class
            },
            contracts = SpanIsNotNegative.class)
    record DecisionIsInTime(
            At<Replica> leader,
            At<Replica> replica,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn)
                    && isLive(replica)
                    && executed(replica) == opn
                    && !hasDecided(replica, opn);
        }

        @Override
        public long due() {
            return countingTime(replica, opn) + maxPeriod();
        }
    }
}
