package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.checkpoint;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.goes;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.SlotTerms.maxSkew;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.maxPeriod;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;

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
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeSendHeartbeat;
import dev.ironwright.samples.ironrsl.SchedulerActions.TruncateLogBasedOnCheckpoints;
import dev.ironwright.samples.ironrsl.SendingInvariants.ReplicaConstantsAllConsistent;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.LiveQuorum;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.CheckpointIsNthHighest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Deadlines.Phase1EndsInTime;
import dev.ironwright.samples.ironrsl.lemmas.Phase2Deadlines.FirstSlotIsLeast;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.ExecutionAddsNoRequest;
import dev.ironwright.samples.ironrsl.lemmas.SlotDeadlines.ReachesInTime;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.CloseClocks;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotStep;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SlotTimes;
import dev.ironwright.samples.ironrsl.lemmas.SlotTerms.SpanIsNotNegative;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;
import dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.RegularHeartbeats;
import dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.TimersAreNear;

/// The time bound within which the leader's log has room for a slot.
@ProofOnly
interface TruncationDeadlines {

    static boolean reports(Packet<Heartbeat> it, At<Replica> other, At<Replica> leader, long opn) {
        return goes(it, other, leader) && it.message().opnCkpt() >= opn;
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
                ReachesInTime.class
            },
            contracts = {ExecutionAddsNoRequest.class, SpanIsNotNegative.class})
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
                            && heartbeats.stream().noneMatch(it -> reports(it, other, leader, opn)))
                    || other.state().nextHeartbeatTime() <= checkpointTime(opn);
        }
    }

    /// The replica sends it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                RegularHeartbeats.class,
                CheckpointIsDue.class,
                ReachesInTime.class
            },
            contracts = {ExecutionAddsNoRequest.class, SpanIsNotNegative.class})
    @Helpful(MaybeSendHeartbeat.class)
    record ReportsInTime(
            At<Replica> other,
            At<Replica> leader,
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
                    && executed(other) >= opn
                    && now(other, time) >= other.state().nextHeartbeatTime()
                    && heartbeats.stream().noneMatch(it -> reports(it, other, leader, opn));
        }

        @Override
        public long due() {
            return checkpointTime(opn) + maxSkew() + maxPeriod();
        }
    }

    /// The leader records it.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ProposerFollowsView.class,
                Phase1EndsInTime.class,
                CloseClocks.class,
                ReplicaConstantsAllConsistent.class,
                ReportsInTime.class
            },
            contracts = {ExecutionAddsNoRequest.class, SpanIsNotNegative.class})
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
            return reports(it, other, leader, opn);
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
                RecordsInTime.class
            },
            contracts = {
                ExecutionAddsNoRequest.class,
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
                ReportsInTime.class,
                RecordsInTime.class,
                TruncatesInTime.class
            })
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
