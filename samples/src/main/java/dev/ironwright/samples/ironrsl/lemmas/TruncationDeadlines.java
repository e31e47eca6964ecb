package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.isDueSoonAfter;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.checkpoint;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.SlotTerms.maxSkew;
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
import dev.ironwright.protocols.Timed;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.StartingPhase2;
import dev.ironwright.samples.ironrsl.SchedulerActions.TruncateLogBasedOnCheckpoints;
import dev.ironwright.samples.ironrsl.SendingInvariants.ReplicaConstantsAllConsistent;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.HeartbeatIsInTime;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RegularHeartbeats;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RequestIsAtItsTime;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RequestsAreApart;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.TimersAreNear;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.CheckpointIsNthHighest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyListStaysEmpty;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.FirstSlotIsLeast;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotDeadlines.ReachesInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotStep;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotTimes;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanIsNotNegative;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The time bound within which the leader's log has room for a slot.
@ProofOnly
interface TruncationDeadlines {

    static boolean reports(
            Packet<Heartbeat> it,
            At<Replica> other,
            At<Replica> leader,
            long opn,
            Environment time) {
        return goes(it, other, leader) && it.message().opnCkpt() >= opn && time.isTimely(it);
    }

    /// The heartbeat that reports the earlier slots is due soon.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                RegularHeartbeats.class,
                TimersAreNear.class,
                ReachesInTime.class,
                HeartbeatIsInTime.class
            },
            contracts = {
                EmptyListStaysEmpty.class,
                SpanIsNotNegative.class,
                RequestIsAtItsTime.class,
                RequestsAreApart.class
            })
    record CheckpointIsDue(
            At<Replica> leader,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<Heartbeat> heartbeats,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotTimes, Timed {
        @Override
        public boolean holds() {
            return !(needs(opn)
                            && isLive(other)
                            && heartbeats.stream()
                                    .noneMatch(it -> reports(it, other, leader, opn, time)))
                    || isDueSoonAfter(slotStart(opn) + maxSkew(), other, bounds);
        }
    }

    /// The replica sends it, and the leader records it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                ReplicaConstantsAllConsistent.class,
                CheckpointIsDue.class,
                HeartbeatIsInTime.class
            },
            contracts = {EmptyListStaysEmpty.class, SpanIsNotNegative.class})
    record RecordsInTime(
            At<Replica> leader,
            At<Replica> other,
            @In("positions") long first,
            @In("positions") long opn,
            Packets<Heartbeat> heartbeats,
            Packets<StartingPhase2> starts,
            Packets<Message2a> proposals,
            Hosts<Replica> replicas,
            Environment time,
            Bounds bounds)
            implements SlotStep {
        @Override
        public boolean pending() {
            return needs(opn)
                    && first < opn
                    && isLive(other)
                    && checkpoint(leader, other) < opn
                    && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public long due() {
            return truncationTime(opn) - maxPeriod();
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return reports(it, other, leader, opn, time);
        }
    }

    /// The checkpoints of the live replicas suffice.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                LiveQuorum.class,
                ReplicaConstantsAllConsistent.class,
                RecordsInTime.class,
                CheckpointIsDue.class,
                HeartbeatIsInTime.class
            },
            contracts = {
                EmptyListStaysEmpty.class,
                SpanIsNotNegative.class,
                CheckpointIsNthHighest.class
            })
    @Helpful(TruncateLogBasedOnCheckpoints.class)
    record TruncatesInTime(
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
                    && first < opn
                    && logStart(leader) < opn
                    && replicas.stream()
                            .allMatch(it -> !isLive(it) || checkpoint(leader, it) >= opn);
        }

        @Override
        public long due() {
            return truncationTime(opn);
        }
    }

    /// So the log has room.
    @Proof(
            uses = {
                CloseClocks.class,
                ReplicaConstantsAllConsistent.class,
                FirstSlotIsLeast.class,
                ReachesInTime.class,
                CheckpointIsDue.class,
                RecordsInTime.class,
                TruncatesInTime.class,
                HeartbeatIsInTime.class
            },
            contracts = SpanIsNotNegative.class)
    record LogEmptiesInTime(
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
            return needs(opn) && logStart(leader) < opn;
        }

        @Override
        public long due() {
            return truncationTime(opn);
        }
    }
}
