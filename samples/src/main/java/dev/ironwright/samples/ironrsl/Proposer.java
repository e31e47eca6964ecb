package dev.ironwright.samples.ironrsl;

import com.google.common.collect.ImmutableSortedMap;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The Paxos proposer of a replica. It collects promises, then proposes a batch for each slot.
///
/// @param requestQueue the requests to propose, oldest first
/// @param received1bPackets the promises for its ballot, by sender
/// @param incompleteBatchTimer the deadline for proposing a partial batch
public record Proposer(
        Phase currentState,
        List<Request> requestQueue,
        Ballot maxBallotISent1a,
        long nextOperationNumberToPropose,
        Map<HostId, Message1b> received1bPackets,
        Map<HostId, Long> highestSeqnoRequestedByClientThisView,
        Optional<Long> incompleteBatchTimer,
        Election electionState) {

    /// The proposer's phase. IronFleet's `current_state` numbers these 0, 1 and 2.
    public enum Phase {
        NOT_LEADER,
        PHASE_1,
        PHASE_2
    }

    public Proposer {
        requestQueue = List.copyOf(requestQueue);
        received1bPackets = ImmutableSortedMap.copyOf(received1bPackets);
        highestSeqnoRequestedByClientThisView =
                Persistent.copyOf(highestSeqnoRequestedByClientThisView);
    }

    static Proposer initial(int myIndex, Parameters parameters) {
        return new Proposer(
                Phase.NOT_LEADER,
                List.of(),
                new Ballot(0, myIndex),
                0,
                Map.of(),
                Map.of(),
                Optional.empty(),
                Election.initial(parameters));
    }

    /// Takes note of a request, and queues it when it leads and has not seen it in this view.
    Proposer receiving(Request request, Parameters parameters) {
        var election = electionState.reflectReceivedRequest(request, parameters);
        var highest =
                Optional.ofNullable(highestSeqnoRequestedByClientThisView.get(request.client()));
        if (currentState == Phase.NOT_LEADER
                || highest.filter(seqno -> request.seqno() <= seqno).isPresent()) {
            return with(election);
        }
        var next =
                Persistent.copyOf(highestSeqnoRequestedByClientThisView)
                        .plus(request.client(), request.seqno());
        return new Proposer(
                currentState,
                Persistent.plus(requestQueue, request),
                maxBallotISent1a,
                nextOperationNumberToPropose,
                received1bPackets,
                next,
                incompleteBatchTimer,
                election);
    }

    /// A request whose reply the state of the application remembers need not be noted here.
    Proposer leavingTo(Application.State app, RequestBatch executed) {
        var left = Persistent.copyOf(highestSeqnoRequestedByClientThisView);
        for (var request : executed.requests()) {
            var client = request.client();
            long answered = app.newestReply(client).map(Reply::seqno).orElse(-1L);
            if (app instanceof Application.Once
                    && request.seqno() >= SessionTable.FIRST_EVICTABLE) {
                // A rejection is not stored, so a retry must be decided again to receive it.
                answered = Math.max(answered, request.seqno());
            }
            if (left.getOrDefault(client, Long.MAX_VALUE) <= answered) {
                left = left.minus(client);
            }
        }
        return new Proposer(
                currentState,
                requestQueue,
                maxBallotISent1a,
                nextOperationNumberToPropose,
                received1bPackets,
                left,
                incompleteBatchTimer,
                electionState);
    }

    /// Phase 1a: starts the ballot that is its current view, with all requests that wait.
    Proposer enterNewView() {
        return new Proposer(
                Phase.PHASE_1,
                electionState.pendingRequests(),
                electionState.currentView(),
                nextOperationNumberToPropose,
                Map.of(),
                Map.of(),
                incompleteBatchTimer,
                electionState);
    }

    Proposer hearing1b(HostId sender, Message1b promise) {
        var next = new HashMap<>(received1bPackets);
        next.put(sender, promise);
        return new Proposer(
                currentState,
                requestQueue,
                maxBallotISent1a,
                nextOperationNumberToPropose,
                next,
                highestSeqnoRequestedByClientThisView,
                incompleteBatchTimer,
                electionState);
    }

    boolean hasQuorumOf1bs(Constants c) {
        return received1bPackets.size() >= c.quorum()
                && received1bPackets.values().stream()
                        .allMatch(promise -> promise.bal().equals(maxBallotISent1a));
    }

    /// A quorum has promised: proposes from the slot on that the log begins with.
    Proposer enterPhase2(long logTruncationPoint) {
        return new Proposer(
                Phase.PHASE_2,
                requestQueue,
                maxBallotISent1a,
                logTruncationPoint,
                received1bPackets,
                highestSeqnoRequestedByClientThisView,
                incompleteBatchTimer,
                electionState);
    }

    /// False when somebody who promised has forgotten the votes for the next slot.
    boolean isAfterLogTruncationPoint() {
        return received1bPackets.values().stream()
                .allMatch(promise -> promise.logTruncationPoint() <= nextOperationNumberToPropose);
    }

    /// Returns the batch of the highest-ballot vote that the promises report for the next slot.
    Optional<RequestBatch> existingProposal() {
        return votesFor(nextOperationNumberToPropose)
                .max(Comparator.comparing(Vote::maxValueBal))
                .map(Vote::maxVal);
    }

    private Stream<Vote> votesFor(long opn) {
        return received1bPackets.values().stream()
                .flatMap(promise -> Optional.ofNullable(promise.votes().get(opn)).stream());
    }

    /// True when there is a vote for a later slot, so that the next one must not stay empty.
    boolean existVotesAfterNextSlot() {
        return received1bPackets.values().stream()
                .map(promise -> Persistent.copyOf(promise.votes()))
                .anyMatch(votes ->
                        !votes.isEmpty() && votes.lastKey() > nextOperationNumberToPropose);
    }

    /// True when the requests in the queue are to be proposed now.
    boolean batchIsDue(long clock, Parameters parameters) {
        return requestQueue.size() >= parameters.maxBatchSize()
                || !requestQueue.isEmpty()
                        && incompleteBatchTimer.filter(when -> clock >= when).isPresent();
    }

    /// True when requests wait for a full batch, and no timer ends that.
    boolean needsTimer() {
        return !requestQueue.isEmpty() && incompleteBatchTimer.isEmpty();
    }

    RequestBatch nextBatch(Parameters parameters) {
        return new RequestBatch(requestQueue.stream().limit(parameters.maxBatchSize()).toList());
    }

    Proposer nominatingOldValue() {
        return nominating(requestQueue, incompleteBatchTimer);
    }

    Proposer nominatingNewValue(long clock, Parameters parameters) {
        var left = requestQueue.stream().skip(parameters.maxBatchSize()).toList();
        var timer =
                left.isEmpty()
                        ? Optional.<Long>empty()
                        : Optional.of(parameters.boundedSum(clock, parameters.maxBatchDelay()));
        return nominating(left, timer);
    }

    private Proposer nominating(List<Request> queue, Optional<Long> timer) {
        return new Proposer(
                currentState,
                queue,
                maxBallotISent1a,
                nextOperationNumberToPropose + 1,
                received1bPackets,
                highestSeqnoRequestedByClientThisView,
                timer,
                electionState);
    }

    Proposer startingTimer(long clock, Parameters parameters) {
        return new Proposer(
                currentState,
                requestQueue,
                maxBallotISent1a,
                nextOperationNumberToPropose,
                received1bPackets,
                highestSeqnoRequestedByClientThisView,
                Optional.of(parameters.boundedSum(clock, parameters.maxBatchDelay())),
                electionState);
    }

    /// In a new view it leads no more, and the requests wait with its election state.
    Proposer with(Election election) {
        boolean newView = electionState.currentView().isBefore(election.currentView());
        return new Proposer(
                newView ? Phase.NOT_LEADER : currentState,
                newView ? List.of() : requestQueue,
                maxBallotISent1a,
                nextOperationNumberToPropose,
                received1bPackets,
                highestSeqnoRequestedByClientThisView,
                incompleteBatchTimer,
                election);
    }
}
