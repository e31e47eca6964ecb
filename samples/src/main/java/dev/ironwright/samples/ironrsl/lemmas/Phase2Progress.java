package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.SchedulerActions.*;
import dev.ironwright.samples.ironrsl.SendingInvariants.ReplicaConstantsAllConsistent;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.*;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Progress.*;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.*;

/// The liveness lemmas for phase 2 of a stable view: slots are executed, and the log makes room.
@ProofOnly
interface Phase2Progress {

    // Phase 2, for one slot.

    /// A live acceptor votes.
    @Proof(uses = {TakePart.class, StableView.class, BallotsAreWithinView.class})
    record AcceptorVotes(
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long opn,
            Packets<Message2a> proposals,
            Packets<Message2b> votes)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && proposals.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return votes.stream().anyMatch(it -> isVote(it, other, replica, opn));
        }

        @Helpful
        boolean helps(Packet<Message2a> it) {
            return isLive(it.source())
                    && it.destination().equals(other.id())
                    && it.message().bal().equals(view())
                    && it.message().opn() == opn;
        }
    }

    /// A learner keeps the vote. Truncation may evict it, but only finitely often.
    @Proof(
            uses = {
                TakePart.class,
                StableView.class,
                BallotsAreWithinView.class,
                LogsAreBounded.class
            })
    record VoteIsCounted(
            At<Replica> replica,
            At<Replica> other,
            @In("positions") long opn,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && votes.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            var learner = replica.state().learner();
            return hasDecided(replica, opn)
                    || learner.maxBallotSeen().equals(view())
                            && learner.learnerTupleAt(opn).stream()
                                    .anyMatch(it ->
                                            it.received2bMessageSenders().contains(other.id()));
        }

        @Helpful
        boolean helps(Packet<Message2b> it) {
            return isVote(it, other, replica, opn);
        }

        @Rank
        long truncationsLeft() {
            return max(bounds) - logStart(replica);
        }
    }

    /// The votes of the live replicas suffice.
    @Proof(uses = {TakePart.class, LiveQuorum.class, VoteIsCounted.class})
    @Helpful(MaybeMakeDecision.class)
    record SlotIsDecided(
            At<Replica> replica,
            @In("positions") long opn,
            Hosts<Replica> replicas,
            Packets<Message2b> votes)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && executed(replica) >= opn
                    && replicas.stream()
                            .allMatch(other ->
                                    !isLive(other)
                                            || votes.stream()
                                                    .anyMatch(
                                                            it -> isVote(it, other, replica, opn)));
        }

        @Override
        public boolean to() {
            return hasDecided(replica, opn);
        }
    }

    /// A decision is executed.
    @Proof(uses = TakePart.class, contracts = SomeCacheIsPossible.class)
    @Helpful(MaybeExecute.class)
    record SlotIsExecuted(At<Replica> replica, @In("positions") long opn, Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && opn < max(bounds) && hasDecided(replica, opn);
        }

        @Override
        public boolean to() {
            return executed(replica) > opn;
        }
    }

    /// So no live replica stays at a slot before the next one of the leader.
    @Proof(
            uses = {
                StableView.class,
                ReplicaCatchesUp.class,
                AcceptorVotes.class,
                SlotIsDecided.class,
                SlotIsExecuted.class,
                StartWasSent.class,
                ProposalsLeaveNoGap.class,
                LogsAreBounded.class
            })
    record NoReplicaWaits(At<Replica> leader, At<Replica> replica, @In("positions") long opn)
            implements Settles {
        @Override
        public boolean from() {
            return leads(leader)
                    && isInPhase2(leader)
                    && isLive(replica)
                    && executed(replica) == opn;
        }

        @Override
        public boolean to() {
            return nextSlot(leader) <= opn;
        }
    }

    /// The same without the slot.
    @Proof(
            uses = {
                LeaderStarts.class,
                LeaderStaysInPhase2.class,
                NoReplicaWaits.class,
                ExecutionIsBounded.class
            })
    record ReplicasKeepUp(At<Replica> leader, At<Replica> replica) implements Settles {
        @Override
        public boolean from() {
            return leads(leader) && isLive(replica);
        }

        @Override
        public boolean to() {
            return isInPhase2(leader) && nextSlot(leader) <= executed(replica);
        }
    }

    // Room in the log.

    /// A heartbeat reports progress.
    @Proof(uses = {TakePart.class, TimersExpire.class, DeadlinesAreBounded.class})
    @Helpful(MaybeSendHeartbeat.class)
    record CheckpointIsSent(
            At<Replica> replica,
            At<Replica> leader,
            @In("positions") long opn,
            Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && 0 < opn && opn <= executed(replica);
        }

        @Override
        public boolean to() {
            return heartbeats.stream()
                    .anyMatch(it -> goes(it, replica, leader) && it.message().opnCkpt() >= opn);
        }
    }

    /// The leader records it.
    @Proof(uses = {TakePart.class, TimersExpire.class, ReplicaConstantsAllConsistent.class})
    record CheckpointArrives(
            At<Replica> replica,
            At<Replica> leader,
            @In("positions") long opn,
            Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(leader) && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return checkpoint(leader, replica) >= opn;
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return goes(it, replica, leader) && it.message().opnCkpt() >= opn;
        }
    }

    /// The checkpoints of the live replicas suffice.
    @Proof(
            uses = {TakePart.class, LiveQuorum.class, ReplicaConstantsAllConsistent.class},
            contracts = CheckpointIsNthHighest.class)
    @Helpful(TruncateLogBasedOnCheckpoints.class)
    record LogIsTruncated(At<Replica> leader, @In("positions") long opn, Hosts<Replica> replicas)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(leader)
                    && replicas.stream()
                            .allMatch(it -> !isLive(it) || checkpoint(leader, it) >= opn);
        }

        @Override
        public boolean to() {
            return logStart(leader) >= opn;
        }
    }

    /// So the log of a leader that waits becomes empty.
    @Proof(
            uses = {
                StableView.class,
                ReplicasKeepUp.class,
                CheckpointIsSent.class,
                CheckpointArrives.class,
                LogIsTruncated.class,
                LogsAreBounded.class
            })
    record LogEmpties(At<Replica> leader, @In("positions") long opn) implements Settles {
        @Override
        public boolean from() {
            return leads(leader) && nextSlot(leader) == opn;
        }

        @Override
        public boolean to() {
            return isInPhase2(leader) && logStart(leader) >= opn;
        }
    }
}
