package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.concat;
import static dev.ironwright.protocols.Values.filter;
import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A replica's view-change state. The replica suspects the current view when a request has been
/// pending for longer than one epoch (timeout period).
///
/// @param currentViewSuspectors the replicas known to suspect the view
/// @param requestsReceivedThisEpoch unexecuted requests received in this epoch
/// @param requestsReceivedPrevEpochs unexecuted requests received earlier
public record Election(
        Ballot currentView,
        Set<Integer> currentViewSuspectors,
        long epochEndTime,
        long epochLength,
        List<Request> requestsReceivedThisEpoch,
        List<Request> requestsReceivedPrevEpochs)
        implements Copyable<Election> {

    static Election initial(Parameters parameters) {
        return new Election(
                new Ballot(1, 0),
                Set.of(),
                0,
                parameters.baselineViewTimeoutPeriod(),
                List.of(),
                List.of());
    }

    /// All that were received and not executed, the oldest first.
    public List<Request> pendingRequests() {
        return concat(requestsReceivedPrevEpochs, requestsReceivedThisEpoch);
    }

    /// Another replica suspects the view that this one is in.
    Election addSuspector(int replica) {
        return with(Election::currentViewSuspectors, plus(currentViewSuspectors, replica));
    }

    /// Applies a heartbeat from the replica with this index.
    Election processHeartbeat(int sender, Heartbeat heartbeat, long clock, Parameters parameters) {
        if (currentView.isBefore(heartbeat.bal())) {
            var suspectors = heartbeat.suspicious() ? Set.of(sender) : Set.<Integer>of();
            return enterView(heartbeat.bal(), suspectors, clock, parameters);
        }
        boolean senderSuspectsView = heartbeat.suspicious() && heartbeat.bal().equals(currentView);
        return senderSuspectsView ? addSuspector(sender) : this;
    }

    /// The next view, which a quorum's suspicions lead to.
    Election enterNextView(int replicas, long clock, Parameters parameters) {
        return enterView(currentView.successor(replicas), Set.of(), clock, parameters);
    }

    /// Returns the state after entering a view, which doubles the epoch length.
    private Election enterView(
            Ballot view, Set<Integer> suspectors, long clock, Parameters parameters) {
        long length = parameters.boundedSum(epochLength, epochLength);
        long end = parameters.boundedSum(clock, length);
        return new Election(
                view,
                suspectors,
                end,
                length,
                List.of(),
                parameters.boundRequestSequence(pendingRequests()));
    }

    /// Starts an epoch with the baseline timeout, because no request is overdue.
    Election resetEpoch(long clock, Parameters parameters) {
        long length = parameters.baselineViewTimeoutPeriod();
        return with(Election::epochEndTime, parameters.boundedSum(clock, length))
                .with(Election::epochLength, length)
                .with(Election::requestsReceivedThisEpoch, List.of())
                .with(Election::requestsReceivedPrevEpochs, requestsReceivedThisEpoch);
    }

    /// Suspects the view, because a request is overdue.
    Election suspectCurrentView(int myIndex, long clock, Parameters parameters) {
        return addSuspector(myIndex)
                .with(Election::epochEndTime, parameters.boundedSum(clock, epochLength))
                .with(Election::requestsReceivedThisEpoch, List.of())
                .with(
                        Election::requestsReceivedPrevEpochs,
                        parameters.boundRequestSequence(pendingRequests()));
    }

    boolean hasReceived(Request request) {
        return containsRequest(requestsReceivedPrevEpochs, request)
                || containsRequest(requestsReceivedThisEpoch, request);
    }

    /// Returns whether any request matches `wanted`. A loop is twice as fast as a stream here.
    private static boolean containsRequest(List<Request> requests, Request wanted) {
        for (var request : requests) {
            if (request.matches(wanted)) return true;
        }
        return false;
    }

    /// Returns whether a request is already pending or the pending ones leave room for it.
    @Opaque
    public boolean hasRoomFor(Request request, Parameters parameters) {
        long limit = parameters.maxQueueBytes();
        long count = (long) requestsReceivedThisEpoch.size() + requestsReceivedPrevEpochs.size();
        // Small requests in a short queue need no scan. They add up to a fraction of the limit.
        return limit == 0
                || count * request.bytes() < limit / 32
                || Request.totalBytes(pendingRequests()) < limit
                || hasReceived(request);
    }

    /// Drops the pending requests that a transferred state has already executed.
    Election reflectTransferredState(Executor executor) {
        return reflectExecutedRequestBatch(executedBy(executor));
    }

    @Opaque
    private RequestBatch executedBy(Executor executor) {
        var executedRequests =
                filter(
                        pendingRequests(),
                        each -> executor.cachedReply(each.client(), each.seqno()).isPresent());
        return new RequestBatch(executedRequests);
    }

    Election reflectReceivedRequest(Request request, Parameters parameters) {
        if (hasReceived(request)) return this;
        var next = append(requestsReceivedThisEpoch, request);
        return with(Election::requestsReceivedThisEpoch, parameters.boundRequestSequence(next));
    }

    Election reflectExecutedRequestBatch(RequestBatch batch) {
        if (requestsReceivedThisEpoch.isEmpty() && requestsReceivedPrevEpochs.isEmpty()) {
            return this;
        }
        var executedSeqnos = lastSeqnosIn(batch);
        return with(
                        Election::requestsReceivedThisEpoch,
                        withoutExecuted(requestsReceivedThisEpoch, executedSeqnos))
                .with(
                        Election::requestsReceivedPrevEpochs,
                        withoutExecuted(requestsReceivedPrevEpochs, executedSeqnos));
    }

    @Opaque
    private static Map<HostId, Long> lastSeqnosIn(RequestBatch batch) {
        var seqnos = new HashMap<HostId, Long>();
        batch.requests().forEach(each -> seqnos.merge(each.client(), each.seqno(), Math::max));
        return seqnos;
    }

    /// Drops executed requests. `executedSeqnos` holds each client's last executed sequence number.
    @Opaque
    public static List<Request> withoutExecuted(
            List<Request> requests, Map<HostId, Long> executedSeqnos) {
        return filter(
                requests, each -> each.seqno() > executedSeqnos.getOrDefault(each.client(), -1L));
    }
}
