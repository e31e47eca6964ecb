package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Ballot;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.Election;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Proposer;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.RslRefinement;

import java.util.List;

/// The terms of the liveness proof. Its unknowns are a view, the live replicas, a client and a
/// sequence number. The proof covers all of their values, and searches use those below. The view
/// is the second one, so that a replica can be behind it.
@ProofOnly
interface LivenessTerms {

    /// Bounds at which the live replicas take part in everything, and the other one has stopped.
    String LIVE_QUORUM =
            "fair=true clientsListen=true stopped=2 contacts=0,1 acceptors=0,1 learners=0,1"
                    + " heartbeats=0,1 timeouts=0,1";

    /// Bounds for witnesses that reach the view, and stay in it.
    String STABLE_VIEW = LIVE_QUORUM + " viewChanges=1";

    /// Bounds for witnesses whose timers do not saturate.
    String TIMELY_VIEW = STABLE_VIEW + " maxIntegerVal=30 idleHeartbeats=true";

    @Opaque(arbitrary = true)
    static Ballot view() {
        return new Ballot(1, 1);
    }

    @Opaque(arbitrary = true)
    static boolean isLiveIndex(int replica) {
        return replica != 2;
    }

    @Opaque(arbitrary = true)
    static int clientIndex() {
        return 0;
    }

    @Opaque(arbitrary = true)
    static long seqno() {
        return 1;
    }

    static HostId theClient() {
        return HostId.of(Client.class, clientIndex());
    }

    static boolean isLive(HostId replica) {
        return isLiveIndex(replica.index());
    }

    static boolean isLive(At<Replica> replica) {
        return isLive(replica.id());
    }

    static boolean quorumIsLive(Bounds bounds) {
        return HostId.all(Replica.class, bounds.replicas()).stream()
                        .filter(it -> isLive(it))
                        .count()
                >= bounds.quorum();
    }

    static boolean leads(At<Replica> replica) {
        return replica.id().index() == view().proposerId();
    }

    static Election election(At<Replica> replica) {
        return replica.state().election();
    }

    static Ballot viewOf(At<Replica> replica) {
        return election(replica).currentView();
    }

    static boolean hasLeft(At<Replica> replica) {
        return view().isBefore(viewOf(replica));
    }

    static boolean someHasLeft(Hosts<Replica> replicas) {
        return replicas.stream().anyMatch(it -> hasLeft(it));
    }

    static Proposer proposer(At<Replica> replica) {
        return replica.state().proposer();
    }

    static boolean hasStarted(At<Replica> leader) {
        return proposer(leader).maxBallotISent1a().equals(view());
    }

    static boolean isInPhase2(At<Replica> leader) {
        return hasStarted(leader) && proposer(leader).currentState() == Phase.PHASE_2;
    }

    static boolean hasPromiseOf(At<Replica> leader, At<Replica> replica) {
        return isInPhase2(leader)
                || hasStarted(leader)
                        && proposer(leader).received1bPackets().containsKey(replica.id());
    }

    static long nextSlot(At<Replica> leader) {
        return proposer(leader).nextOperationNumberToPropose();
    }

    static long executed(At<Replica> replica) {
        return replica.state().executor().opsComplete();
    }

    static long logStart(At<Replica> replica) {
        return replica.state().acceptor().logTruncationPoint();
    }

    static long checkpoint(At<Replica> leader, At<Replica> replica) {
        return leader.state().acceptor().lastCheckpointedOperation().get(replica.id().index());
    }

    static long max(Bounds bounds) {
        return bounds.parameters().maxIntegerVal();
    }

    static boolean isUsable(long opn, Bounds bounds) {
        return opn < max(bounds) && opn < bounds.slots();
    }

    static boolean hasDecided(At<Replica> replica, long opn) {
        return !replica.state().executor().isUndecided(opn);
    }

    static boolean goes(Packet<?> it, At<Replica> source, At<Replica> destination) {
        return it.source().equals(source.id()) && it.destination().equals(destination.id());
    }

    static boolean isVote(Packet<Message2b> it, At<Replica> voter, At<Replica> learner, long opn) {
        return goes(it, voter, learner)
                && it.message().bal().equals(view())
                && it.message().opn() == opn;
    }

    static boolean isRequestTo(Packet<MessageRequest> it, HostId replica, Bounds bounds) {
        return it.source().equals(theClient())
                && it.destination().equals(replica)
                && it.message().seqno() == seqno()
                && it.message().request().length() <= bounds.parameters().maxRequestSize();
    }

    static boolean isSentTo(At<Replica> replica, Packets<MessageRequest> requests, Bounds bounds) {
        return requests.stream().anyMatch(it -> isRequestTo(it, replica.id(), bounds));
    }

    static boolean isSentToAll(
            Hosts<Replica> replicas, Packets<MessageRequest> requests, Bounds bounds) {
        return replicas.stream().allMatch(it -> !isLive(it) || isSentTo(it, requests, bounds));
    }

    /// A later request of the same client supersedes the request.
    static boolean isWanted(Request request) {
        return request.client().equals(theClient()) && request.seqno() >= seqno();
    }

    static boolean hasWanted(List<Request> requests) {
        return requests.stream().anyMatch(it -> isWanted(it));
    }

    /// Some request of any client has been pending since an earlier epoch.
    static boolean isOverdue(At<Replica> replica) {
        return !election(replica).requestsReceivedPrevEpochs().isEmpty();
    }

    static boolean hasPendingRequest(At<Replica> replica) {
        return isOverdue(replica) || !election(replica).requestsReceivedThisEpoch().isEmpty();
    }

    /// A promise that the leader holds has a vote for the slot.
    static boolean isReported(At<Replica> leader, long opn) {
        return proposer(leader).received1bPackets().values().stream()
                .anyMatch(it -> it.votes().containsKey(opn));
    }

    /// The leader has proposed a batch of its own for an earlier slot, instead of a reported one.
    static boolean hasNewBatchBefore(At<Replica> leader, long opn, Packets<Message2a> proposals) {
        return proposals
                .messages()
                .anyMatch(it ->
                        it.bal().equals(view()) && it.opn() < opn && !isReported(leader, it.opn()));
    }

    static boolean hasExecutedNewBatch(At<Replica> leader, Packets<Message2a> proposals) {
        return isInPhase2(leader) && hasNewBatchBefore(leader, executed(leader), proposals);
    }

    static boolean isProposed(Packets<Message2a> proposals) {
        return proposals
                .messages()
                .anyMatch(it -> it.bal().equals(view()) && hasWanted(it.val().requests()));
    }

    static boolean isAnswer(Packet<MessageReply> it) {
        return it.destination().equals(theClient()) && it.message().seqno() >= seqno();
    }

    static boolean isReplied(Packets<MessageReply> replies) {
        return replies.stream().anyMatch(it -> isAnswer(it));
    }

    /// An expiry error counts as an answer only if the specification allows it.
    static boolean areAllowed(
            Packets<MessageReply> replies,
            Packets<MessageRequest> requests,
            Packets<Message2b> votes,
            Bounds bounds) {
        var log = RslRefinement.chosenLog(votes, bounds);
        var machine = log.stateAfter(log.length());
        return replies.stream()
                .allMatch(
                        it -> new RslRefinement.ReplySentIsAllowed(it, machine, requests).holds());
    }

    static boolean hasAnswer(At<Client> client) {
        return client.state().answered().stream().anyMatch(it -> it >= seqno());
    }
}
