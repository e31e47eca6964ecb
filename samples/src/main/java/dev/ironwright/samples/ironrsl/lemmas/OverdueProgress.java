package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.election;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasWanted;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isOverdue;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isReplied;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isRequestTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isSentTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.max;
import static dev.ironwright.samples.ironrsl.lemmas.TimingTerms.now;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Settles;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.SchedulerActions.CheckForViewTimeout;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.NoQueueLimit;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.TakePart;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.CachedReplyIsRecent;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.EmptyQueueHasRoom;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.NewestReplyIsTheClients;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.RetryIsAnswered;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.CacheIsValid;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutionIsBounded;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.TablesAreValid;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CachedReplyIsTheClients;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.RequestKeepsItsParts;
import dev.ironwright.samples.ironrsl.lemmas.TimingTerms.Synchrony;
import dev.ironwright.samples.ironrsl.lemmas.ViewDeadlines.RegularHeartbeats;

import java.util.List;

/// The liveness lemmas that make a request overdue at a live replica, which stops the resets of its
/// view timer. They need the variant `unsaturated`.
@ProofOnly
interface OverdueProgress {

    /// Without saturation, no pending request is dropped.
    @Proof
    record BoundKeepsAll(Parameters parameters, List<Request> requests) implements Contract {
        @Override
        public boolean requires() {
            long max = parameters.maxIntegerVal();
            return requests.size() <= max || parameters.boundedSum(max, 1) > max;
        }

        @Override
        public boolean holds() {
            return parameters.boundRequestSequence(requests).containsAll(requests);
        }
    }

    /// Matching requests have the same client and number.
    @Proof
    record MatchHasSameParts(Request one, Request other) implements Contract {
        @Override
        public boolean holds() {
            return !one.matches(other)
                    || one.client().equals(other.client()) && one.seqno() == other.seqno();
        }
    }

    /// A replica keeps the request pending, once it has stopped executing.
    @Proof(
            uses = {
                Synchrony.class,
                TakePart.class,
                RegularHeartbeats.class,
                NoQueueLimit.class,
                ExecutionIsBounded.class,
                TablesAreValid.class,
                CacheIsValid.class
            },
            contracts = {
                RequestKeepsItsParts.class,
                MatchHasSameParts.class,
                BoundKeepsAll.class,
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
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && isSentTo(other, requests, bounds);
        }

        @Override
        public boolean to() {
            return isReplied(replies)
                    || isOverdue(other)
                    || hasWanted(election(other).requestsReceivedThisEpoch());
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
            contracts = BoundKeepsAll.class)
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
                    || isReplied(replies)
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
                FirstEpochEnds.class
            },
            contracts = BoundKeepsAll.class)
    @Helpful(CheckForViewTimeout.class)
    record RequestBecomesOverdue(
            At<Replica> other,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return isLive(other) && isSentTo(other, requests, bounds);
        }

        @Override
        public boolean to() {
            return isReplied(replies) || isOverdue(other);
        }

        @Rank
        long executionsLeft() {
            return max(bounds) - executed(other);
        }
    }
}
