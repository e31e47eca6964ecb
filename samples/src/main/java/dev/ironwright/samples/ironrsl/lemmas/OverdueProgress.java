package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasPendingRequest;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isAnswer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isOverdue;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isRequestTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.logStart;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.synchronyStart;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Settles;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.SchedulerActions.CheckForViewTimeout;
import dev.ironwright.samples.ironrsl.lemmas.HeartbeatDeadlines.RegularHeartbeats;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.BoundKeepsARequest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.CachedReplyIsRecent;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyQueueHasRoom;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.NewestReplyIsTheClients;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.RetryIsAnswered;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.CacheIsValid;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutionIsBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.TablesAreValid;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CachedReplyIsTheClients;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.RequestKeepsItsParts;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;

/// The liveness lemmas that make a request overdue at a live replica, which stops the resets of its
/// view timer. They need the variant `unsaturated`.
@ProofOnly
interface OverdueProgress {

    /// A reply was sent to the client since synchrony began.
    static boolean isAnswered(Packets<MessageReply> replies, Environment time) {
        return replies.stream().anyMatch(it -> isAnswer(it) && time.isTimely(it));
    }

    /// Returns false for a replica that catches up quietly, and knows of no suspicion.
    static boolean mayTimeOut(At<Replica> replica, Bounds bounds) {
        return !(bounds.parameters().catchesUp() && bounds.parameters().catchesUpQuietly())
                || !replica.state().isBehindTheLog()
                || !election(replica).currentViewSuspectors().isEmpty();
    }

    /// Every clock passes the start of synchrony.
    @Proof(uses = Synchrony.class)
    @Helpful(Clock.class)
    record SynchronyBegins(At<Replica> host, Environment time) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return now(host, time) >= synchronyStart();
        }

        @Rank
        long ticksLeft() {
            return Math.max(0, synchronyStart() - now(host, time));
        }
    }

    /// Once a replica has stopped executing, it answers the repeated request from its cache, or
    /// keeps some request pending. With a full queue, that may be another one.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                ExecutionIsBounded.class,
                TablesAreValid.class,
                CacheIsValid.class,
                SynchronyBegins.class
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
    record RequestIsNoted(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && isSentTo(other, requests, bounds);
        }

        @Override
        public boolean to() {
            return isAnswered(replies, time) || hasPendingRequest(other);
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

    /// Its timer expires, unless a view change makes the request overdue.
    @Proof(
            uses = {Synchrony.class, RequestIsNoted.class},
            contracts = BoundKeepsARequest.class)
    @Helpful(Clock.class)
    record FirstEpochEnds(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Recurs {
        @Override
        public boolean holds() {
            return !isLive(other)
                    || !isSentTo(other, requests, bounds)
                    || isAnswered(replies, time)
                    || isOverdue(other)
                    || now(other, time) >= election(other).epochEndTime();
        }

        @Rank
        long ticksLeft() {
            return Math.max(0, election(other).epochEndTime() - now(other, time));
        }
    }

    /// The end of that epoch makes the request overdue.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                ExecutionIsBounded.class,
                RequestIsNoted.class,
                FirstEpochEnds.class,
                LogsAreBounded.class
            },
            contracts = BoundKeepsARequest.class)
    @Helpful(CheckForViewTimeout.class)
    record RequestBecomesOverdue(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Environment time,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && isSentTo(other, requests, bounds) && mayTimeOut(other, bounds);
        }

        @Override
        public boolean to() {
            return isAnswered(replies, time) || isOverdue(other);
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
}
