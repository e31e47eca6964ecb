package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The stages of IronFleet's liveness proof, from a request that the crashed first leader
/// ignores to the second leader's reply.
///
/// @param leader the leader of the second view
/// @param other the replica that forms a quorum with it
record ViewChange(
        At<Client> client, At<Replica> leader, At<Replica> other, Packets<RslMessage> sent) {

    private static final Ballot FIRST_VIEW = new Ballot(1, 0);
    private static final long FIRST_SLOT = 0;

    List<Link> links() {
        return Stream.of(
                        suspicionLinks(),
                        heartbeatLinks(),
                        newViewLinks(),
                        phase1Links(),
                        proposalLinks(),
                        decisionLinks(),
                        executionLinks())
                .flatMap(List::stream)
                .toList();
    }

    /// Returns the liveness proof steps from a pending request to both replicas timing out.
    private List<Link> suspicionLinks() {
        boolean bothHaveRequest = hasPendingRequest(leader) && hasPendingRequest(other);
        var request = new MessageRequest(1, "increment");
        return List.of(
                link("the leader-to-be is to hear of the request", client.state().seqno() > 0)
                        .byDelivery(new Packet<>(client.id(), leader.id(), request)),
                link("the other one is to hear of it", hasPendingRequest(leader))
                        .byDelivery(new Packet<>(client.id(), other.id(), request)),
                link("both have the request", bothHaveRequest)
                        .by(SchedulerActions.CheckForViewTimeout.class, leader.id()),
                link(
                                "the leader-to-be has it since before the epoch",
                                hasOverdueRequest(leader) && hasPendingRequest(other))
                        .by(SchedulerActions.CheckForViewTimeout.class, leader.id()),
                link(
                                "the leader-to-be suspects the view",
                                suspectsFirstView(leader) && hasPendingRequest(other))
                        .by(SchedulerActions.CheckForViewTimeout.class, other.id()),
                link(
                                "the other one has it since before the epoch",
                                suspectsFirstView(leader) && hasOverdueRequest(other))
                        .by(SchedulerActions.CheckForViewTimeout.class, other.id()));
    }

    /// Returns the liveness proof steps in which heartbeats spread the view change.
    private List<Link> heartbeatLinks() {
        return List.of(
                link("both suspect the view", suspectsFirstView(leader) && suspectsFirstView(other))
                        .by(SchedulerActions.MaybeSendHeartbeat.class, other.id()),
                link(
                                "the suspicion is on its way",
                                suspectsFirstView(leader) && wasHeartbeatSent(FIRST_VIEW, true))
                        .byDelivery(heartbeat(FIRST_VIEW, true)),
                link("the other one is in the next view", isInView(next(), other))
                        .by(SchedulerActions.MaybeSendHeartbeat.class, other.id()),
                link("word of the next view is on its way", wasHeartbeatSent(next(), false))
                        .byDelivery(heartbeat(next(), false)),
                link("word of it is on its way, with a suspicion", wasHeartbeatSent(next(), true))
                        .byDelivery(heartbeat(next(), true)));
    }

    private List<Link> newViewLinks() {
        var suspectors = leader.state().election().currentViewSuspectors();
        boolean quorumSuspectsView = suspectors.size() > 1 && isInView(FIRST_VIEW, leader);
        return List.of(
                link(
                                "the leader-to-be knows of a quorum that suspects the view",
                                quorumSuspectsView)
                        .by(SchedulerActions.CheckForQuorumOfViewSuspicions.class, leader.id()),
                link("it is in the view that it leads", isInView(next(), leader))
                        .by(SchedulerActions.MaybeEnterNewViewAndSend1a.class, leader.id()));
    }

    private List<Link> phase1Links() {
        var proposer = leader.state().proposer();
        boolean hasOwnPromise = proposer.received1bPackets().containsKey(leader.id());
        boolean hasBothPromises =
                hasOwnPromise && proposer.received1bPackets().containsKey(other.id());
        var message = new Message1a(next());
        var promise = new Message1b(next(), FIRST_SLOT, Map.of());
        return List.of(
                link("it has sent its 1a", proposer.maxBallotISent1a().equals(next()))
                        .byDelivery(packetToLeader(leader, message)),
                link("it has promised", hasPromised(leader))
                        .byDelivery(packetToLeader(leader, promise)),
                link("it has its own 1b", hasOwnPromise)
                        .byDelivery(new Packet<>(leader.id(), other.id(), message)),
                link("the other one has promised", hasOwnPromise && hasPromised(other))
                        .byDelivery(packetToLeader(other, promise)),
                link("a quorum has promised", hasBothPromises)
                        .by(SchedulerActions.MaybeEnterPhase2.class, leader.id()));
    }

    private List<Link> proposalLinks() {
        var proposer = leader.state().proposer();
        boolean isInPhase2 = proposer.currentState() == Phase.PHASE_2;
        boolean hasProposed = isInPhase2 && proposer.nextOperationNumberToPropose() > FIRST_SLOT;
        return List.of(
                link("it is in phase 2", isInPhase2)
                        .by(SchedulerActions.MaybeNominateValueAndSend2a.class, leader.id()),
                link("it has sent its 2a", hasProposed)
                        .byDelivery(
                                packetToLeader(
                                        leader, new Message2a(next(), FIRST_SLOT, batch()))));
    }

    private List<Link> decisionLinks() {
        boolean hasOwnVote = leaderHasVoteFrom(leader);
        var message = new Message2a(next(), FIRST_SLOT, batch());
        var vote = new Message2b(next(), FIRST_SLOT, batch());
        return List.of(
                link("it has voted", hasVoted(leader)).byDelivery(packetToLeader(leader, vote)),
                link("it has its own 2b", hasOwnVote)
                        .byDelivery(new Packet<>(leader.id(), other.id(), message)),
                link("the other one has voted", hasOwnVote && hasVoted(other))
                        .byDelivery(packetToLeader(other, vote)),
                link("a quorum has voted", hasOwnVote && leaderHasVoteFrom(other))
                        .by(SchedulerActions.MaybeMakeDecision.class, leader.id()));
    }

    private List<Link> executionLinks() {
        var executor = leader.state().executor();
        return List.of(
                link("the slot is decided", executor.nextOpToExecute().isPresent())
                        .by(SchedulerActions.MaybeExecute.class, leader.id()),
                link("the request is executed", executor.opsComplete() > FIRST_SLOT)
                        .byDelivery(
                                new Packet<>(leader.id(), client.id(), new MessageReply(1, "1"))));
    }

    private static Link.Start link(String name, boolean condition) {
        return new Link.Start(name, condition);
    }

    private Ballot next() {
        return new Ballot(1, leader.id().index());
    }

    private RequestBatch batch() {
        return new RequestBatch(List.of(request()));
    }

    private Request request() {
        return new Request(client.id(), 1, "increment");
    }

    private boolean hasPendingRequest(At<Replica> replica) {
        return replica.state().election().hasReceived(request());
    }

    private boolean hasOverdueRequest(At<Replica> replica) {
        return replica.state().election().requestsReceivedPrevEpochs().contains(request());
    }

    private static boolean isInView(Ballot view, At<Replica> replica) {
        return replica.state().election().currentView().equals(view);
    }

    private static boolean suspectsFirstView(At<Replica> replica) {
        var suspectors = replica.state().election().currentViewSuspectors();
        return isInView(FIRST_VIEW, replica) && suspectors.contains(replica.id().index());
    }

    private Packet<Heartbeat> heartbeat(Ballot view, boolean suspicious) {
        return packetToLeader(other, new Heartbeat(view, suspicious, FIRST_SLOT));
    }

    private boolean wasHeartbeatSent(Ballot view, boolean suspicious) {
        return sent.all().contains(heartbeat(view, suspicious));
    }

    private <M extends RslMessage> Packet<M> packetToLeader(At<Replica> from, M message) {
        return new Packet<>(from.id(), leader.id(), message);
    }

    private boolean hasPromised(At<Replica> replica) {
        return replica.state().acceptor().maxBal().equals(next());
    }

    private static boolean hasVoted(At<Replica> replica) {
        return replica.state().acceptor().votes().containsKey(FIRST_SLOT);
    }

    private boolean leaderHasVoteFrom(At<Replica> voter) {
        return leader.state().learner().learnerTupleAt(FIRST_SLOT).stream()
                .anyMatch(tuple -> tuple.received2bMessageSenders().contains(voter.id()));
    }
}
