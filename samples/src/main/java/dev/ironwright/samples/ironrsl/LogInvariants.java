package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.Map;

/// Invariants on log truncation and checkpoints, named after IronFleet's lemmas.
public interface LogInvariants {

    /// A replica's count of executed slots never decreases.
    record OpsCompleteMonotonic(Change<Replica> replica) implements StepInvariant {
        @Override
        public boolean holds() {
            return replica.before().executor().opsComplete()
                    <= replica.after().executor().opsComplete();
        }
    }

    /// A log's truncation point never decreases.
    record LogTruncationPointMonotonic(Change<Replica> replica) implements StepInvariant {
        @Override
        public boolean holds() {
            return replica.before().acceptor().logTruncationPoint()
                    <= replica.after().acceptor().logTruncationPoint();
        }
    }

    /// A heartbeat claims no slot that its sender has not executed.
    record HeartbeatMessagesReflectOpsComplete(Packet<Heartbeat> sent, At<Replica> sender)
            implements Invariant {
        @Override
        public boolean holds() {
            return !sent.source().equals(sender.id())
                    || sent.message().opnCkpt() <= sender.state().executor().opsComplete();
        }
    }

    /// No acceptor overestimates another replica's execution progress.
    record LastCheckpointedOperationReflectsOpsComplete(At<Replica> acceptor, At<Replica> other)
            implements Invariant {
        @Override
        public boolean holds() {
            var checkpoints = acceptor.state().acceptor().lastCheckpointedOperation();
            return checkpoints.get(other.id().index()) <= other.state().executor().opsComplete();
        }
    }

    /// A quorum has executed every slot that an acceptor has truncated.
    record LogTruncationPointInvariant(At<Replica> acceptor, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            long truncationPoint = acceptor.state().acceptor().logTruncationPoint();
            return quorumHasReached(truncationPoint, replicas, bounds);
        }
    }

    /// A quorum has executed every slot below a 1b message's truncation point.
    record LogTruncationPointInvariantIn1b(
            Packet<Message1b> promise, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            long truncationPoint = promise.message().logTruncationPoint();
            return quorumHasReached(truncationPoint, replicas, bounds);
        }
    }

    /// A quorum has executed every slot that a proposal would push out of the log.
    record LogTruncationPointInvariantIn2a(
            Packet<Message2a> sent, Hosts<Replica> replicas, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            long begin = sent.message().opn() - bounds.parameters().maxLogLength() + 1;
            return quorumHasReached(begin, replicas, bounds);
        }
    }

    /// Every quorum contains a replica that has executed all truncated slots.
    record AlwaysSomeReplicaInQuorumBeyondLogTruncationPoint(
            At<Replica> acceptor, Hosts<Replica> replicas, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            long truncationPoint = acceptor.state().acceptor().logTruncationPoint();
            long laggingCount =
                    replicas.states()
                            .filter(it -> it.executor().opsComplete() < truncationPoint)
                            .count();
            return laggingCount < bounds.quorum();
        }
    }

    /// A leader's truncation point is at least that of every promise it has received.
    record ProposerLogTruncationPointAlwaysBeyondThatOfAllReceived1bs(At<Replica> replica)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().proposer().received1bPackets().values().stream()
                    .allMatch(promise ->
                            promise.logTruncationPoint()
                                    <= replica.state().acceptor().logTruncationPoint());
        }
    }

    /// An acceptor's votes are within `maxLogLength` slots of its truncation point.
    record VoteAlwaysWithinLogTruncationPointRange(At<Replica> replica, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var acceptor = replica.state().acceptor();
            return areWithinLogWindow(acceptor.votes(), acceptor.logTruncationPoint(), bounds);
        }
    }

    /// A 1b message's votes are within `maxLogLength` slots of its truncation point.
    record VoteIn1bAlwaysWithinLogTruncationPointRange(Packet<Message1b> promise, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var message = promise.message();
            return areWithinLogWindow(message.votes(), message.logTruncationPoint(), bounds);
        }
    }

    /// A stored promise's votes are within `maxLogLength` slots of its truncation point.
    record VoteInReceived1bAlwaysWithinLogTruncationPointRange(At<Replica> replica, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().proposer().received1bPackets().values().stream()
                    .allMatch(
                            it -> areWithinLogWindow(it.votes(), it.logTruncationPoint(), bounds));
        }
    }

    private static boolean areWithinLogWindow(Map<Long, Vote> votes, long begin, Bounds bounds) {
        return votes.keySet().stream()
                .allMatch(opn -> begin <= opn && opn < begin + bounds.parameters().maxLogLength());
    }

    private static boolean quorumHasReached(long opn, Hosts<Replica> replicas, Bounds bounds) {
        return replicas.states().filter(it -> it.executor().opsComplete() >= opn).count()
                >= bounds.quorum();
    }
}
