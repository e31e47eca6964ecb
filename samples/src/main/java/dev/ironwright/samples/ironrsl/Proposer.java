package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.put;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.ironrsl.RslMessage.Message1b;

import java.util.Comparator;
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
        Election electionState)
        implements Copyable<Proposer> {

    /// The proposer's phase. IronFleet's `current_state` numbers these 0, 1 and 2.
    public enum Phase {
        NOT_LEADER,
        PHASE_1,
        PHASE_2
    }

    public Proposer {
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

    /// Records a request. A leader also queues it, unless it has done so in this view.
    Proposer processRequest(Request request, Parameters parameters) {
        var election = electionState.reflectReceivedRequest(request, parameters);
        var highestSeqno =
                Optional.ofNullable(highestSeqnoRequestedByClientThisView.get(request.client()));
        if (currentState == Phase.NOT_LEADER
                || highestSeqno.filter(seqno -> request.seqno() <= seqno).isPresent()) {
            return withElection(election);
        }
        var next =
                Persistent.copyOf(highestSeqnoRequestedByClientThisView)
                        .plus(request.client(), request.seqno());
        return with(Proposer::requestQueue, append(requestQueue, request))
                .with(Proposer::highestSeqnoRequestedByClientThisView, next)
                .with(Proposer::electionState, election);
    }

    /// Drops the sequence numbers of requests that the application state deduplicates.
    Proposer pruneExecutedSeqnos(Application.State app, RequestBatch executedBatch) {
        return with(
                Proposer::highestSeqnoRequestedByClientThisView,
                unansweredSeqnos(app, executedBatch));
    }

    @Opaque
    public Map<HostId, Long> unansweredSeqnos(Application.State app, RequestBatch executedBatch) {
        var remaining = Persistent.copyOf(highestSeqnoRequestedByClientThisView);
        for (var request : executedBatch.requests()) {
            var client = request.client();
            var highestSeqno = remaining.get(client);
            if (highestSeqno == null) continue;
            long answeredSeqno = app.newestReply(client).map(Reply::seqno).orElse(-1L);
            if (app instanceof Application.Once
                    && request.seqno() >= SessionTable.FIRST_EVICTABLE) {
                // A rejection is not stored, so a retry must be decided again to receive it.
                answeredSeqno = Math.max(answeredSeqno, request.seqno());
            }
            if (highestSeqno <= answeredSeqno) {
                remaining = remaining.minus(client);
            }
        }
        return remaining;
    }

    /// Phase 1a: starts the ballot that is its current view, with all requests that wait.
    Proposer enterNewView() {
        return with(Proposer::currentState, Phase.PHASE_1)
                .with(Proposer::requestQueue, electionState.pendingRequests())
                .with(Proposer::maxBallotISent1a, electionState.currentView())
                .with(Proposer::received1bPackets, Map.of())
                .with(Proposer::highestSeqnoRequestedByClientThisView, Map.of());
    }

    Proposer process1b(HostId sender, Message1b promise) {
        return with(Proposer::received1bPackets, put(received1bPackets, sender, promise));
    }

    boolean hasQuorumOf1bs(Constants c) {
        return received1bPackets.size() >= c.quorum()
                && received1bPackets.values().stream()
                        .allMatch(promise -> promise.bal().equals(maxBallotISent1a));
    }

    /// A quorum has promised: proposals start at the log truncation point.
    Proposer enterPhase2(long logTruncationPoint) {
        return with(Proposer::currentState, Phase.PHASE_2)
                .with(Proposer::nextOperationNumberToPropose, logTruncationPoint);
    }

    /// False if an acceptor that promised has truncated the next slot.
    public boolean isAfterLogTruncationPoint() {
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
    @Opaque
    boolean existVotesAfterNextSlot() {
        return received1bPackets.values().stream()
                .map(promise -> Persistent.copyOf(promise.votes()))
                .anyMatch(votes ->
                        !votes.isEmpty() && votes.lastKey() > nextOperationNumberToPropose);
    }

    /// True when the requests in the queue are to be proposed now.
    boolean isBatchDue(long clock, Parameters parameters) {
        return requestQueue.size() >= parameters.maxBatchSize()
                || !requestQueue.isEmpty()
                        && incompleteBatchTimer.filter(deadline -> clock >= deadline).isPresent();
    }

    /// True when requests wait for a full batch, and the batch timer is not running.
    boolean needsTimer() {
        return !requestQueue.isEmpty() && incompleteBatchTimer.isEmpty();
    }

    RequestBatch nextBatch(Parameters parameters) {
        return new RequestBatch(requestQueue.stream().limit(parameters.maxBatchSize()).toList());
    }

    Proposer advancingSlot() {
        return with(Proposer::nextOperationNumberToPropose, nextOperationNumberToPropose + 1);
    }

    Proposer nominateNewValue(RequestBatch batch, long clock, Parameters parameters) {
        var remaining = requestQueue.stream().skip(batch.requests().size()).toList();
        var timer =
                remaining.isEmpty()
                        ? Optional.<Long>empty()
                        : Optional.of(parameters.boundedSum(clock, parameters.maxBatchDelay()));
        return advancingSlot()
                .with(Proposer::requestQueue, remaining)
                .with(Proposer::incompleteBatchTimer, timer);
    }

    Proposer startBatchTimer(long clock, Parameters parameters) {
        long deadline = parameters.boundedSum(clock, parameters.maxBatchDelay());
        return with(Proposer::incompleteBatchTimer, Optional.of(deadline));
    }

    /// Steps down in a new view. Pending requests remain in the election state.
    Proposer withElection(Election election) {
        var next = with(Proposer::electionState, election);
        if (!electionState.currentView().isBefore(election.currentView())) return next;
        return next.with(Proposer::currentState, Phase.NOT_LEADER)
                .with(Proposer::requestQueue, List.of());
    }
}
