package dev.ironwright.samples.ironrsl;

import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.protocols.HostId;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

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
        List<Request> requestsReceivedPrevEpochs) {

    public Election {
        currentViewSuspectors = ImmutableSortedSet.copyOf(currentViewSuspectors);
        requestsReceivedThisEpoch = List.copyOf(requestsReceivedThisEpoch);
        requestsReceivedPrevEpochs = List.copyOf(requestsReceivedPrevEpochs);
    }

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
    List<Request> pendingRequests() {
        return Stream.of(requestsReceivedPrevEpochs, requestsReceivedThisEpoch)
                .flatMap(List::stream)
                .toList();
    }

    /// Another replica suspects the view that this one is in.
    Election suspectedBy(int replica) {
        var suspectors =
                new ImmutableSortedSet.Builder<Integer>(Integer::compare)
                        .addAll(currentViewSuspectors)
                        .add(replica)
                        .build();
        return new Election(
                currentView,
                suspectors,
                epochEndTime,
                epochLength,
                requestsReceivedThisEpoch,
                requestsReceivedPrevEpochs);
    }

    /// Applies a heartbeat from the replica with this index.
    Election processHeartbeat(int sender, Heartbeat heartbeat, long clock, Parameters parameters) {
        if (currentView.isBefore(heartbeat.bal())) {
            var suspectors = heartbeat.suspicious() ? Set.of(sender) : Set.<Integer>of();
            return entering(heartbeat.bal(), suspectors, clock, parameters);
        }
        boolean suspects = heartbeat.suspicious() && heartbeat.bal().equals(currentView);
        return suspects ? suspectedBy(sender) : this;
    }

    /// The next view, which a quorum's suspicions lead to.
    Election enteringNextView(int replicas, long clock, Parameters parameters) {
        return entering(currentView.successor(replicas), Set.of(), clock, parameters);
    }

    /// Returns the state after entering a view, which doubles the epoch length.
    private Election entering(
            Ballot view, Set<Integer> suspectors, long clock, Parameters parameters) {
        long length = parameters.boundedSum(epochLength, epochLength);
        long end = parameters.boundedSum(clock, length);
        return new Election(
                view, suspectors, end, length, List.of(), parameters.bounded(pendingRequests()));
    }

    /// Starts an epoch with the baseline timeout, because no request is overdue.
    Election startingAnew(long clock, Parameters parameters) {
        long length = parameters.baselineViewTimeoutPeriod();
        long end = parameters.boundedSum(clock, length);
        return new Election(
                currentView,
                currentViewSuspectors,
                end,
                length,
                List.of(),
                requestsReceivedThisEpoch);
    }

    /// Suspects the view, because a request is overdue.
    Election suspecting(int myIndex, long clock, Parameters parameters) {
        long end = parameters.boundedSum(clock, epochLength);
        return new Election(
                currentView,
                suspectedBy(myIndex).currentViewSuspectors,
                end,
                epochLength,
                List.of(),
                parameters.bounded(pendingRequests()));
    }

    boolean hasReceived(Request request) {
        return isAmong(requestsReceivedPrevEpochs, request)
                || isAmong(requestsReceivedThisEpoch, request);
    }

    /// Returns whether any request matches `wanted`. A loop is twice as fast as a stream here.
    private static boolean isAmong(List<Request> requests, Request wanted) {
        for (var request : requests) {
            if (request.matches(wanted)) return true;
        }
        return false;
    }

    Election reflectReceivedRequest(Request request, Parameters parameters) {
        if (hasReceived(request)) return this;
        var next = Persistent.plus(requestsReceivedThisEpoch, request);
        return with(parameters.bounded(next), requestsReceivedPrevEpochs);
    }

    Election reflectExecutedRequestBatch(RequestBatch batch) {
        var executed = new HashMap<HostId, Long>();
        batch.requests().forEach(each -> executed.merge(each.client(), each.seqno(), Math::max));
        return with(
                without(requestsReceivedThisEpoch, executed),
                without(requestsReceivedPrevEpochs, executed));
    }

    /// Drops executed requests. `executed` holds each client's last executed sequence number.
    private static List<Request> without(List<Request> requests, Map<HostId, Long> executed) {
        return requests.stream()
                .filter(each -> each.seqno() > executed.getOrDefault(each.client(), -1L))
                .toList();
    }

    private Election with(List<Request> thisEpoch, List<Request> prevEpochs) {
        return new Election(
                currentView,
                currentViewSuspectors,
                epochEndTime,
                epochLength,
                thisEpoch,
                prevEpochs);
    }
}
