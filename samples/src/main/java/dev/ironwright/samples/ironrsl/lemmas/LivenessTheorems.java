package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.areAllowed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.executed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.hasAnswer;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isLive;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isProposed;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isReplied;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isRequestTo;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.isUsable;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.leads;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.nextSlot;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.theClient;
import static dev.ironwright.samples.ironrsl.lemmas.LivenessTerms.view;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Settles;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.RslRefinement.ReplySentIsAllowed;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.ProposedSlotPrecedesNextSlot;
import dev.ironwright.samples.ironrsl.lemmas.LivenessAssumptions.StableView;
import dev.ironwright.samples.ironrsl.lemmas.Phase1Progress.LeaderStarts;
import dev.ironwright.samples.ironrsl.lemmas.Phase2Progress.ReplicasKeepUp;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.ExecutedProposalIsReplied;
import dev.ironwright.samples.ironrsl.lemmas.ProgressInvariants.LogsAreBounded;
import dev.ironwright.samples.ironrsl.lemmas.RequestProgress.QueueEmpties;
import dev.ironwright.samples.ironrsl.lemmas.RequestProgress.ReplyArrives;
import dev.ironwright.samples.ironrsl.lemmas.RequestProgress.RequestIsAccepted;

/// The liveness theorem of a stable view, for any view, live quorum, client and sequence number.
/// Unlike [LateViewProgress.ClientIsAnswered], it needs no time limits and allows saturation.
@ProofOnly
interface LivenessTheorems {

    /// Every live replica executes a slot that the stable view proposes for, or installs a later state.
    @Proof(uses = {StableView.class, ReplicasKeepUp.class, ProposedSlotPrecedesNextSlot.class})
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

    /// A proposed request gets a reply.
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
    /// unless the slot numbers run out. The specification allows that reply.
    @Proof(
            uses = {
                LeaderStarts.class,
                RequestIsAccepted.class,
                QueueEmpties.class,
                ProposalIsReplied.class,
                ReplyArrives.class,
                LogsAreBounded.class,
                ReplySentIsAllowed.class
            },
            set = {"scheduler=free", "fair=true"},
            witness = LivenessTerms.STABLE_VIEW)
    record ClientGetsReply(
            At<Client> client,
            At<Replica> leader,
            Packets<MessageRequest> requests,
            Packets<MessageReply> replies,
            Packets<Message2b> votes,
            Bounds bounds)
            implements LeadsTo {
        @Override
        public boolean from() {
            return client.id().equals(theClient())
                    && leads(leader)
                    && requests.stream().anyMatch(it -> isRequestTo(it, leader.id(), bounds));
        }

        @Override
        public boolean to() {
            return hasAnswer(client) && areAllowed(replies, requests, votes, bounds)
                    || !isUsable(nextSlot(leader), bounds);
        }
    }
}
