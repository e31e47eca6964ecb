package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.SchedulerActions.MaybeNominateValueAndSend2a;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.*;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.*;
import dev.ironwright.samples.ironrsl.lemmas.Phase2Progress.LogEmpties;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.*;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.*;

/// The liveness lemmas that take a request from the leader of a stable view to its reply.
@ProofOnly
interface RequestProgress {

    /// The leader proposes, or starts its timer.
    @Proof(
            uses = {
                StableView.class,
                ProposerFollowsView.class,
                TakePart.class,
                TimersExpire.class,
                DeadlinesAreBounded.class,
                PromisesAreUsable.class,
                Phase2HasQuorum.class,
                TruncatedVotesAreGone.class
            },
            contracts = {
                EmptyLogHasRoom.class,
                BatchKeepsItsRequests.class,
                ByteLimitKeepsAPrefix.class
            })
    @Helpful(MaybeNominateValueAndSend2a.class)
    record BatchTimerStarts(At<Replica> leader, @In("positions") long opn, Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return leads(leader)
                    && isInPhase2(leader)
                    && nextSlot(leader) == opn
                    && logStart(leader) >= opn
                    && isUsable(opn, bounds)
                    && !proposer(leader).requestQueue().isEmpty();
        }

        @Override
        public boolean to() {
            return isInPhase2(leader)
                    && (nextSlot(leader) > opn
                            || nextSlot(leader) == opn
                                    && proposer(leader).incompleteBatchTimer().isPresent());
        }
    }

    /// The timer expires.
    @Proof(
            uses = {
                StableView.class,
                ProposerFollowsView.class,
                TakePart.class,
                TimersExpire.class,
                DeadlinesAreBounded.class,
                PromisesAreUsable.class,
                Phase2HasQuorum.class,
                TruncatedVotesAreGone.class
            },
            contracts = EmptyLogHasRoom.class)
    @Helpful(MaybeNominateValueAndSend2a.class)
    record LeaderProposes(At<Replica> leader, @In("positions") long opn, Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return leads(leader)
                    && isInPhase2(leader)
                    && nextSlot(leader) == opn
                    && logStart(leader) >= opn
                    && isUsable(opn, bounds)
                    && !proposer(leader).requestQueue().isEmpty()
                    && proposer(leader).incompleteBatchTimer().isPresent();
        }

        @Override
        public boolean to() {
            return isInPhase2(leader) && nextSlot(leader) > opn;
        }
    }

    /// So the leader waits only with an empty queue.
    @Proof(uses = {LogEmpties.class, BatchTimerStarts.class, LeaderProposes.class})
    record QueueEmpties(At<Replica> leader, @In("positions") long opn, Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return leads(leader) && nextSlot(leader) == opn && isUsable(opn, bounds);
        }

        @Override
        public boolean to() {
            return proposer(leader).requestQueue().isEmpty();
        }
    }

    /// The leader queues the request, or answers it from its cache.
    @Proof(
            uses = {
                StableView.class,
                ProposerFollowsView.class,
                TakePart.class,
                NoQueueLimit.class,
                NotedRequestIsKept.class,
                TablesAreValid.class,
                CacheIsValid.class
            },
            contracts = {
                RequestKeepsItsParts.class,
                EmptyQueueHasRoom.class,
                NewestReplyIsTheClients.class,
                CachedReplyIsTheClients.class,
                CachedReplyIsRecent.class,
                RetryIsAnswered.class,
                BatchKeepsItsRequests.class,
                ByteLimitKeepsAPrefix.class
            })
    record RequestIsAccepted(
            At<Replica> leader,
            Packets<MessageRequest> requests,
            Packets<Message2a> proposals,
            Packets<MessageReply> replies,
            Bounds bounds)
            implements Settles {
        @Override
        public boolean from() {
            return leads(leader) && hasStarted(leader) && requests.stream().anyMatch(this::helps);
        }

        @Override
        public boolean to() {
            return isReplied(replies)
                    || isProposed(proposals)
                    || leads(leader)
                            && hasStarted(leader)
                            && hasWanted(proposer(leader).requestQueue());
        }

        @Helpful
        boolean helps(Packet<MessageRequest> it) {
            return isRequestTo(it, leader.id(), bounds);
        }
    }

    /// The client receives a reply that has been sent.
    @Proof(uses = TakePart.class)
    record ReplyArrives(At<Client> client, Packets<MessageReply> replies) implements Settles {
        @Override
        public boolean from() {
            return client.id().equals(theClient()) && isReplied(replies);
        }

        @Override
        public boolean to() {
            return hasAnswer(client);
        }

        @Helpful
        boolean helps(Packet<MessageReply> it) {
            return isAnswer(it);
        }
    }
}
