package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.nextSlot;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.proposer;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeNominateValueAndSend2a;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.TimersAreNear;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyListStaysEmpty;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyLogHasRoom;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.Phase2HasQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.PromisesAreUsable;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.PendingRequestIsKept;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.TruncatedVotesAreGone;
import dev.ironwright.samples.ironrsl.lemmas.SlotDeadlines.ReachesInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotStep;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotTimes;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanIsNotNegative;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;
import dev.ironwright.samples.ironrsl.lemmas.TruncationDeadlines.LogEmptiesInTime;

/// The time bound within which the leader proposes for a slot.
@ProofOnly
interface ProposalDeadlines {

    /// The leader proposes, or starts its batch timer.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                PromisesAreUsable.class,
                Phase2HasQuorum.class,
                ProposedSlotPrecedesNextSlot.class,
                PendingRequestIsKept.class,
                ReachesInTime.class,
                LogEmptiesInTime.class,
                TruncatedVotesAreGone.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class, EmptyLogHasRoom.class})
    @Helpful(MaybeNominateValueAndSend2a.class)
    record BatchTimerStartsInTime(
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
                    && nextSlot(leader) == opn
                    && logStart(leader) >= opn
                    && proposer(leader).incompleteBatchTimer().isEmpty();
        }

        @Override
        public long due() {
            return truncationTime(opn) + maxPeriod();
        }
    }

    /// That timer is due soon.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                TimersAreNear.class,
                ReachesInTime.class,
                LogEmptiesInTime.class,
                BatchTimerStartsInTime.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class})
    record BatchTimerIsDue(
            At<Replica> leader,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotTimes, Timed {
        @Override
        public boolean holds() {
            return !(needs(opn) && nextSlot(leader) == opn)
                    || proposer(leader).incompleteBatchTimer().stream()
                            .allMatch(it -> it <= proposalTime(opn) - maxPeriod());
        }
    }

    /// The leader then proposes.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                PromisesAreUsable.class,
                Phase2HasQuorum.class,
                ProposedSlotPrecedesNextSlot.class,
                PendingRequestIsKept.class,
                ReachesInTime.class,
                LogEmptiesInTime.class,
                BatchTimerStartsInTime.class,
                BatchTimerIsDue.class,
                TruncatedVotesAreGone.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class, EmptyLogHasRoom.class})
    @Helpful(MaybeNominateValueAndSend2a.class)
    record NominatesInTime(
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
                    && nextSlot(leader) == opn
                    && logStart(leader) >= opn
                    && proposer(leader).incompleteBatchTimer().stream()
                            .anyMatch(it -> it <= now(leader, time));
        }

        @Override
        public long due() {
            return proposalTime(opn);
        }
    }

    /// These steps together.
    @Proof(
            uses = {
                CloseClocks.class,
                ReachesInTime.class,
                LogEmptiesInTime.class,
                BatchTimerStartsInTime.class,
                BatchTimerIsDue.class,
                NominatesInTime.class
            })
    record ProposalIsInTime(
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
            return needs(opn) && nextSlot(leader) <= opn;
        }

        @Override
        public long due() {
            return proposalTime(opn);
        }
    }
}
