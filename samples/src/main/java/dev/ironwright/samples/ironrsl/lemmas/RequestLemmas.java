package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.RslRefinement.wasSent;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.ProposalInvariants.BatchInMessage2aIsWithinMaxBatchSize;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.VoteInvariants.Message2bHasCorresponding2aMessage;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.Received1bVotesWereProposed;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.BatchKeepsItsRequests;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.BoundAddsNoRequest;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.ByteLimitAddsNoRequest;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.ExecutionAddsNoRequest;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.RequestKeepsItsParts;

import java.util.List;

/// The proof that replicas invent no request. It follows a request from its packet to the election's
/// pending requests, the leader's queue, a proposal and a vote.
@ProofOnly
@Proof(
        of = BatchInMessage2aIsWithinMaxBatchSize.class,
        uses = Received1bVotesWereProposed.class,
        contracts = {BatchKeepsItsRequests.class, ByteLimitAddsNoRequest.class})
interface RequestLemmas {

    private static boolean wereSent(
            List<Request> requests, Packets<MessageRequest> sent, Bounds bounds) {
        return requests.stream().allMatch(it -> wasSent(it, sent, bounds));
    }

    @Proof(
            contracts = {
                RequestKeepsItsParts.class,
                BoundAddsNoRequest.class,
                ExecutionAddsNoRequest.class
            })
    record PendingRequestsWereSent(At<Replica> replica, Packets<MessageRequest> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var election = replica.state().election();
            return wereSent(election.requestsReceivedPrevEpochs(), sent, bounds)
                    && wereSent(election.requestsReceivedThisEpoch(), sent, bounds);
        }
    }

    @Proof(uses = PendingRequestsWereSent.class, contracts = RequestKeepsItsParts.class)
    record QueuedRequestsWereSent(At<Replica> replica, Packets<MessageRequest> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return wereSent(replica.state().proposer().requestQueue(), sent, bounds);
        }
    }

    @Proof(
            uses = {QueuedRequestsWereSent.class, Received1bVotesWereProposed.class},
            contracts = {BatchKeepsItsRequests.class, ByteLimitAddsNoRequest.class})
    record ProposedRequestsWereSent(
            Packet<Message2a> proposal, Packets<MessageRequest> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return wereSent(proposal.message().val().requests(), sent, bounds);
        }
    }

    /// A batch that has a vote is one that the specification may execute: it has at most
    /// `maxBatchSize` requests, and each was sent by its client.
    @Proof(
            followsFrom = {
                ProposedRequestsWereSent.class,
                BatchInMessage2aIsWithinMaxBatchSize.class,
                Message2bHasCorresponding2aMessage.class
            })
    record VotedBatchIsAllowed(Packet<Message2b> vote, Packets<MessageRequest> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var requests = vote.message().val().requests();
            return requests.size() <= bounds.parameters().maxBatchSize()
                    && wereSent(requests, sent, bounds);
        }
    }

    /// A client sends the command that the specification expects under that number.
    @Proof
    record ClientsSendTheirCommands(Packet<MessageRequest> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            long seqno = sent.message().seqno();
            return hasCommand(seqno) || hasCommand(seqno - SessionTable.FIRST_DISCARDABLE);
        }

        private boolean hasCommand(long number) {
            var command = bounds.parameters().application().request(sent.source().index(), number);
            return sent.message().request().equals(command);
        }
    }
}
