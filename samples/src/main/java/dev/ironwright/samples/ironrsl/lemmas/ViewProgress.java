package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.SchedulerActions.*;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposerOwnsItsBallot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.*;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.*;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.*;

/// The liveness lemmas that take a pending request to a view change.
@ProofOnly
interface ViewProgress {

    /// A heartbeat reports a suspicion, or a later view.
    @Proof(
            uses = {
                TakePart.class,
                TimersExpire.class,
                DeadlinesAreBounded.class,
                ViewsRemain.class,
                ProposerOwnsItsBallot.class
            })
    @Helpful(MaybeSendHeartbeat.class)
    record SuspicionIsSent(At<Replica> other, At<Replica> replica, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && knowsSuspicion(other, other);
        }

        @Override
        public boolean to() {
            return heartbeats.stream().anyMatch(it -> isSuspicion(it, other, replica));
        }
    }

    /// It is recorded.
    @Proof(uses = {TakePart.class, TimersExpire.class})
    record SuspicionArrives(At<Replica> other, At<Replica> replica, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && heartbeats.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return knowsSuspicion(replica, other);
        }

        @Helpful
        boolean helps(Packet<Heartbeat> it) {
            return isSuspicion(it, other, replica);
        }
    }

    /// The suspicions of the live replicas suffice.
    @Proof(
            uses = {
                TakePart.class,
                TimersExpire.class,
                LiveQuorum.class,
                ViewsRemain.class,
                SuspicionArrives.class
            })
    @Helpful(CheckForQuorumOfViewSuspicions.class)
    record ViewIsLeft(At<Replica> replica, Hosts<Replica> replicas, Packets<Heartbeat> heartbeats)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(replica)
                    && replicas.stream()
                            .allMatch(other ->
                                    !isLive(other)
                                            || heartbeats.stream()
                                                    .anyMatch(
                                                            it -> isSuspicion(it, other, replica)));
        }

        @Override
        public boolean to() {
            return hasLeft(replica);
        }
    }

    /// A replica keeps a request pending, once it has stopped executing.
    @Proof(
            uses = {
                TakePart.class,
                ExecutionIsBounded.class,
                TablesAreValid.class,
                CacheIsValid.class
            },
            contracts = {
                RequestKeepsItsParts.class,
                BoundKeepsARequest.class,
                EmptyQueueHasRoom.class,
                NewestReplyIsTheClients.class,
                CachedReplyIsTheClients.class,
                CachedReplyIsRecent.class,
                RetryIsAnswered.class
            })
    record RequestIsPending(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && requests.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return isReplied(replies) || !other.state().election().pendingRequests().isEmpty();
        }

        @Helpful
        boolean helps(Packet<MessageRequest> it) {
            return isRequestTo(it, other.id(), bounds);
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(other);
        }
    }

    /// An epoch ends.
    @Proof(
            uses = {
                TakePart.class,
                TimersExpire.class,
                DeadlinesAreBounded.class,
                ViewsTimeOut.class,
                ExecutionIsBounded.class,
                LogsAreBounded.class
            },
            contracts = BoundKeepsARequest.class,
            set = "joinsSuspicion=true")
    @Helpful(CheckForViewTimeout.class)
    record RequestIsOverdue(At<Replica> other, Bounds bounds) implements Settles {
        @Override
        public boolean from() {
            return isLive(other)
                    && mayTimeOut(other)
                    && !other.state().election().pendingRequests().isEmpty();
        }

        @Override
        public boolean to() {
            return hasLeft(other)
                    || !other.state().election().requestsReceivedPrevEpochs().isEmpty();
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(other);
        }

        @Rank
        long truncationsLeft() {
            return max(bounds) - logStart(other);
        }
    }

    /// Another epoch ends.
    @Proof(
            uses = {
                TakePart.class,
                TimersExpire.class,
                DeadlinesAreBounded.class,
                ViewsTimeOut.class,
                ExecutionIsBounded.class,
                LogsAreBounded.class
            },
            contracts = BoundKeepsARequest.class,
            set = "joinsSuspicion=true")
    @Helpful(CheckForViewTimeout.class)
    record ViewIsSuspected(At<Replica> other, Bounds bounds) implements Settles {
        @Override
        public boolean from() {
            return isLive(other)
                    && mayTimeOut(other)
                    && !other.state().election().requestsReceivedPrevEpochs().isEmpty();
        }

        @Override
        public boolean to() {
            return knowsSuspicion(other, other);
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(other);
        }

        @Rank
        long truncationsLeft() {
            return max(bounds) - logStart(other);
        }
    }

    /// These three steps together.
    @Proof(uses = {RequestIsPending.class, RequestIsOverdue.class, ViewIsSuspected.class})
    record RequestCausesSuspicion(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other)
                    && mayTimeOut(other)
                    && requests.stream().anyMatch(it -> isRequestTo(it, other.id(), bounds));
        }

        @Override
        public boolean to() {
            return isReplied(replies) || knowsSuspicion(other, other);
        }
    }

    /// One suspicion lets the lagging replicas time out too.
    @Proof(uses = {SuspicionIsSent.class, SuspicionArrives.class})
    record SuspicionSpreads(At<Replica> replica, At<Replica> other) implements Settles {
        @Override
        public boolean from() {
            return isLive(replica) && isLive(other) && knowsSuspicion(other, other);
        }

        @Override
        public boolean to() {
            return knowsSuspicion(replica, other);
        }
    }

    /// A replica that does not lag makes the start.
    @Proof(
            uses = {
                LiveQuorum.class,
                RequestCausesSuspicion.class,
                SuspicionSpreads.class,
                SomeLiveReplicaIsCurrent.class
            })
    record AllSuspect(
            At<Replica> follower,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(follower)
                    && replicas.stream()
                            .allMatch(other ->
                                    !isLive(other)
                                            || view().isAtMost(viewOf(other))
                                                    && requests.stream()
                                                            .anyMatch(it ->
                                                                    isRequestTo(
                                                                            it,
                                                                            other.id(),
                                                                            bounds)));
        }

        @Override
        public boolean to() {
            return isReplied(replies) || knowsSuspicion(follower, follower);
        }
    }
}
