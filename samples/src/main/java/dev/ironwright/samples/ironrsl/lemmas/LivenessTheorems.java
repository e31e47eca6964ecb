package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.StableView;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.ByteLimitKeepsAPrefix;
import dev.ironwright.samples.ironrsl.lemmas.LivenessInvariants.ProposerFollowsView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Progress.*;
import dev.ironwright.samples.ironrsl.lemmas.Phase2Progress.ReplicasKeepUp;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutedProposalIsReplied;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.BatchKeepsItsRequests;
import dev.ironwright.samples.ironrsl.lemmas.RequestProgress.*;
import dev.ironwright.samples.ironrsl.lemmas.ViewProgress.*;

import java.util.stream.IntStream;

/// The liveness theorems of IronRSL, for any view, live quorum, client and sequence number.
@ProofOnly
interface LivenessTheorems {
    String FREE = "scheduler=free";
    String FAIR = "fair=true";

    /// The leader of a stable view finishes phase 1.
    @Proof(
            uses = {LeaderStarts.class, LeaderStaysInPhase2.class},
            set = {FREE, FAIR},
            witness = STABLE_VIEW)
    record Phase1Ends(At<Replica> leader) implements LeadsTo {
        @Override
        public boolean from() {
            return leads(leader);
        }

        @Override
        public boolean to() {
            return isInPhase2(leader);
        }
    }

    /// Every live replica executes a slot that the stable view proposes for, or installs a later state.
    @Proof(
            uses = {StableView.class, ReplicasKeepUp.class, ProposedSlotPrecedesNextSlot.class},
            set = {FREE, FAIR},
            witness = STABLE_VIEW)
    record ProposalIsExecuted(
            At<Replica> replica, @In("positions") long opn, Packets<Message2a> proposals)
            implements LeadsTo {
        @Override
        public boolean from() {
            return isLive(replica)
                    && proposals
                            .messages()
                            .anyMatch(it -> it.bal().equals(view()) && it.opn() == opn);
        }

        @Override
        public boolean to() {
            return executed(replica) > opn;
        }
    }

    /// A lemma: a proposed request gets a reply.
    @Proof(
            uses = {
                StableView.class,
                ProposalIsExecuted.class,
                ExecutedProposalIsReplied.class,
                LogsAreBounded.class
            })
    record ProposalIsReplied(Packets<Message2a> proposals, Packets<MessageReply> replies)
            implements Settles {
        @Override
        public boolean from() {
            return isProposed(proposals);
        }

        @Override
        public boolean to() {
            return isReplied(replies);
        }
    }

    /// A client that sends a request to the leader of the stable view receives a reply to it, or to a later one,
    /// unless the slot numbers run out.
    @Proof(
            uses = {
                LeaderStarts.class,
                RequestIsAccepted.class,
                QueueEmpties.class,
                ProposalIsReplied.class,
                ReplyArrives.class,
                LogsAreBounded.class
            },
            set = {FREE, FAIR},
            witness = STABLE_VIEW)
    record ClientGetsReply(
            At<Client> client, At<Replica> leader, Packets<MessageRequest> requests, Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            return client.id().equals(theClient())
                    && leads(leader)
                    && requests.stream().anyMatch(it -> isRequestTo(it, leader.id(), bounds));
        }

        @Override
        public boolean to() {
            return hasAnswer(client) || !isUsable(nextSlot(leader), bounds);
        }
    }

    /// No request is overtaken: it is answered if one slot remains for it and for each request before it, after
    /// the slots of earlier views.
    @Proof(
            uses = {
                ProposalIsReplied.class,
                ReplyArrives.class,
                QueueEmpties.class,
                LogsAreBounded.class,
                ProposerFollowsView.class
            },
            contracts = {BatchKeepsItsRequests.class, ByteLimitKeepsAPrefix.class},
            set = {FREE, FAIR},
            witness = STABLE_VIEW)
    record QueuedRequestIsAnswered(
            At<Client> client, At<Replica> leader, Packets<Message2a> proposals, Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            var queue = proposer(leader).requestQueue();
            return client.id().equals(theClient())
                    && (isProposed(proposals)
                            || leads(leader)
                                    && isInPhase2(leader)
                                    && IntStream.range(0, queue.size())
                                            .anyMatch(i ->
                                                    isWanted(queue.get(i))
                                                            && isUsable(
                                                                    nextSlot(leader) + i, bounds)
                                                            && proposer(leader)
                                                                    .received1bPackets()
                                                                    .values()
                                                                    .stream()
                                                                    .allMatch(promise ->
                                                                            promise
                                                                                    .votes()
                                                                                    .keySet()
                                                                                    .stream()
                                                                                    .allMatch(opn ->
                                                                                            isUsable(
                                                                                                    opn
                                                                                                            + 1
                                                                                                            + i,
                                                                                                    bounds)))));
        }

        @Override
        public boolean to() {
            return hasAnswer(client) || hasLeft(leader);
        }
    }

    /// Every live replica leaves a view that the live quorum suspects.
    @Proof(
            uses = {SuspicionIsSent.class, ViewIsLeft.class},
            set = {FREE, FAIR},
            witness = REPLACED_VIEW)
    record SuspectedViewIsReplaced(At<Replica> replica, Hosts<Replica> replicas)
            implements LeadsTo {
        @Override
        public boolean from() {
            return isLive(replica)
                    && replicas.stream().allMatch(it -> !isLive(it) || knowsSuspicion(it, it));
        }

        @Override
        public boolean to() {
            return hasLeft(replica);
        }
    }

    /// If the live replicas have reached a view and are sent a request, the client gets a reply or they all
    /// leave the view. Its leader may have crashed.
    @Proof(
            uses = {AllSuspect.class, SuspectedViewIsReplaced.class, ReplyArrives.class},
            set = {FREE, FAIR},
            witness = REPLACED_VIEW)
    record SilentViewIsReplaced(
            At<Client> client,
            At<Replica> replica,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            return client.id().equals(theClient())
                    && isLive(replica)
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
            return hasAnswer(client) || hasLeft(replica);
        }
    }
}
