package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;

import java.util.List;
import java.util.stream.LongStream;

/// Replicas agree on batches of requests, slot by slot, and execute them in that order.
///
/// IronRSL is the replicated state machine library of Hawblitzel et al., "IronFleet: Proving
/// Practical Distributed Systems Correct" (SOSP 2015): MultiPaxos with batching, log truncation,
/// state transfer, a reply cache, and view changes whose timeouts adapt. This is its protocol layer
/// as it stands in the Ironclad repository of 2023, with IronFleet's names.
@KeyValueService(when = "application=key_value", transactions = true)
@Replicated(value = Replacement.class, library = LibraryView.class)
public final class IronRsl
        implements Protocol<IronRsl.Bounds>,
                SchedulerActions,
                MessageHandlers,
                ClientActions,
                SearchLimits,
                BallotInvariants,
                VoteInvariants,
                LogInvariants,
                ElectionInvariants,
                ProposalInvariants,
                ExecutionInvariants,
                RequestInvariants,
                SendingInvariants,
                RslRefinement,
                ServiceClaims,
                LivenessClaims,
                Goals,
                Pictures {

    /// The size of the IronRSL model and the features to explore. Replicas are listed by index.
    ///
    /// Safety does not depend on clocks, so a step may read any value in `clocks`. A single
    /// value above `maxIntegerVal` lets every timer expire at any time, which covers all
    /// timings with few states.
    ///
    /// @param requests the number of requests per client
    /// @param contacts the replicas that clients send to
    /// @param laterContacts the contacts that also receive requests after the first
    /// @param parameters the replicas' configuration
    /// @param slots the number of slots that leaders propose for
    /// @param viewChanges the maximum number of view changes
    /// @param acceptors the replicas that receive 1a and 2a messages
    /// @param learners the replicas that receive votes
    /// @param timeouts the replicas whose view timeout may expire
    /// @param heartbeats the replicas that send heartbeats
    /// @param idleHeartbeats whether to explore heartbeats that carry no new information
    /// @param clocks the possible clock readings
    /// @param heartbeatClocks overrides `clocks` for the heartbeat timer; 0 alone allows one
    ///   heartbeat per replica
    /// @param clientsListen whether clients receive replies
    /// @param watchCache whether to record that a cached reply was sent
    /// @param recordsHistory whether to record the client history and check linearizability
    /// @param stopped the replicas that have crashed before the start
    /// @param fair whether to assume fair scheduling and delivery, and check liveness
    public record Bounds(
            @Default("3") @Range(min = 1, max = 5) int replicas,
            @Default("1") @Range(min = 0, max = 3) int clients,
            @Default("1") @Exploring("20") @Range(min = 0, max = 99) int requests,
            @Default("0") @Exploring("0,1,2,3,4") List<Integer> contacts,
            @Default("0,1,2") @Exploring("0,1,2,3,4") List<Integer> laterContacts,
            Parameters parameters,
            @Default("9") @Exploring("99") @Range(min = 0, max = 99) int slots,
            @Default("0") @Exploring("99") @Range(min = 0, max = 99) int viewChanges,
            @Default("0,1,2") @Exploring("0,1,2,3,4") List<Integer> acceptors,
            @Default("0,1,2") @Exploring("0,1,2,3,4") List<Integer> learners,
            @Default("") @Exploring("0,1,2,3,4") List<Integer> timeouts,
            @Default("") @Exploring("0,1,2,3,4") List<Integer> heartbeats,
            @Default("false") boolean idleHeartbeats,
            @Default("99") List<Long> clocks,
            @Default("") List<Long> heartbeatClocks,
            @Default("false") @Exploring("true") boolean clientsListen,
            @Default("false") boolean watchCache,
            @Default("false") @Exploring("false") boolean recordsHistory,
            @Default("") List<Integer> stopped,
            @Default("false") boolean fair) {

        private static final int MAX_SLOTS = 100_000;

        /// True when a request of this number is sent to the replica with this index.
        boolean isRequestRecipient(int replica, long seqno) {
            return contacts.contains(replica) && (seqno == 1 || laterContacts.contains(replica));
        }

        public int quorum() {
            return replicas / 2 + 1;
        }

        /// True of the last view that is explored.
        public boolean isLastExploredView(Ballot view) {
            return view.toViewNumber(replicas) >= replicas + viewChanges;
        }

        /// True of a leader that has proposed for all slots that are explored.
        boolean hasReachedSlotLimit(Replica leader) {
            return leader.proposer().nextOperationNumberToPropose() >= slots;
        }

        /// True when a replica's heartbeat changes nothing wherever it arrives, and is not explored.
        boolean isHeartbeatRedundant(Replica replica) {
            return !idleHeartbeats
                    && replica.heartbeat(replica.index())
                            .equals(new Heartbeat(new Ballot(1, 0), false, 0));
        }

        /// The actions that a round-robin scheduler may have to skip.
        List<Integer> skippableActions() {
            return parameters.scheduler() == Scheduling.ROUND_ROBIN
                    ? List.of(
                            SchedulerActions.NOMINATE,
                            SchedulerActions.VIEW_TIMEOUT,
                            SchedulerActions.VIEW_SUSPICIONS,
                            SchedulerActions.HEARTBEAT)
                    : List.of();
        }

        /// Returns whether the bounds exclude this scheduler action at the replica.
        boolean excludesAction(int action, Replica self) {
            return switch (action) {
                case SchedulerActions.NOMINATE -> hasReachedSlotLimit(self);
                case SchedulerActions.VIEW_TIMEOUT -> !timeouts.contains(self.index());
                case SchedulerActions.VIEW_SUSPICIONS ->
                        isLastExploredView(self.election().currentView());
                case SchedulerActions.HEARTBEAT ->
                        !heartbeats.contains(self.index()) || isHeartbeatRedundant(self);
                default -> false;
            };
        }

        /// Returns all slot numbers.
        ///
        /// @throws IllegalArgumentException if there are too many to enumerate, as with server
        ///   parameters
        public List<Long> opns() {
            if (parameters.maxIntegerVal() > MAX_SLOTS) {
                throw new IllegalArgumentException(
                        "too many slots to go through: maxIntegerVal="
                                + parameters.maxIntegerVal());
            }
            return LongStream.range(0, parameters.maxIntegerVal()).boxed().toList();
        }

        /// Returns the slot numbers and the end of the last slot, for the liveness proof.
        List<Long> positions() {
            return LongStream.rangeClosed(0, parameters.maxIntegerVal()).boxed().toList();
        }

        /// Returns the possible clock readings for the heartbeat timer.
        public List<Long> heartbeatTimes() {
            return heartbeatClocks.isEmpty() ? clocks : heartbeatClocks;
        }

        boolean hasRequests() {
            return clients * requests > 0;
        }

        boolean canBatchRequests() {
            return parameters.maxBatchSize() > 1 && clients * requests > 1;
        }

        boolean canFillLog() {
            return !canBatchRequests() && clients * requests > parameters.maxLogLength();
        }

        boolean canTruncateLog() {
            return hasRequests() && heartbeats.size() >= quorum();
        }

        boolean canAdvanceLogWindow() {
            return canTruncateLog() && canFillLog();
        }

        boolean canViewTimeOut() {
            return hasRequests() && !timeouts.isEmpty();
        }

        boolean canChangeViews() {
            return canViewTimeOut() && viewChanges > 0;
        }

        boolean canLeaveLogGaps() {
            return canChangeViews()
                    && parameters.maxLogLength() > 1
                    && parameters.maxIntegerVal() > 2;
        }

        boolean canTransferState() {
            return (canChangeViews() || parameters.catchesUp()) && canTruncateLog() && replicas > 2;
        }

        /// True when every request must eventually receive a reply.
        boolean checksLiveness() {
            return fair && hasRequests() && clientsListen;
        }

        /// True when the first of three replicas has stopped, and one other learns what is decided.
        boolean checksLeaderFailover() {
            return checksLiveness()
                    && replicas == 3
                    && stopped.equals(List.of(0))
                    && learners.equals(List.of(1))
                    && requests == 1
                    && viewChanges == 1
                    && parameters.application() == Application.COUNTER;
        }

        /// How often a request may be executed: it may be in every slot, for IronFleet promises that it
        /// is executed at least once.
        int executions() {
            return parameters.rememberedClients() >= Math.max(1, clients)
                    ? 1
                    : Math.toIntExact(parameters.maxIntegerVal() * parameters.maxBatchSize());
        }

        boolean canExecuteTwice() {
            return canChangeViews()
                    && parameters.application() == Application.COUNTER
                    && parameters.rememberedClients() == 0;
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(
                                Replica.class,
                                bounds.replicas(),
                                at -> Outcome.to(Replica.initial(at, bounds.parameters())))
                        .hosts(Client.class, bounds.clients(), _ -> Outcome.to(Client.initial()))
                        .clients(Client.class, MessageRequest.class, MessageReply.class)
                        .requestLimit("maxRequestSize")
                        .boundingSessions()
                        .ghost(Observer.of(bounds))
                        .over(Network.UNORDERED_DUPLICATING);
        var configuredSetup = bounds.fair() ? withLivenessAssumptions(setup) : setup;
        // Key-value requests and histories identify a client by its number.
        return bounds.parameters().application() == Application.KEY_VALUE || bounds.recordsHistory()
                ? configuredSetup
                : configuredSetup.symmetric(Client.class);
    }

    /// Adds fairness and assumptions. Paxos is live only if view changes eventually stop.
    private static Setup withLivenessAssumptions(Setup setup) {
        return setup.roundRobin()
                .fairDelivery()
                .assume("the last view is stable", FewViews.class, Timeouts.class)
                .assume("the workload is finite", FewRequests.class, FewSlots.class)
                .assume(
                        "hosts take part only as configured",
                        StoppedReplicas.class,
                        Promising.class,
                        Voting.class,
                        Learning.class,
                        Heartbeats.class,
                        IdleHeartbeats.class,
                        Listening.class);
    }

    /// Allows termination in any state, because replicas may crash at any time.
    public record MayStop() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
