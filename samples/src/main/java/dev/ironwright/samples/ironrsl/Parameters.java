package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Exploring;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Running;
import dev.ironwright.protocols.Tuning;

import java.util.List;
import java.util.function.Supplier;

/// The configuration of IronRSL replicas. On servers, times are in milliseconds.
///
/// @param scheduler the order in which a replica runs its actions
/// @param application the replicated state machine
/// @param maxLogLength the number of slots after the truncation point that a leader may use
/// @param maxBatchSize the maximum number of requests per slot
/// @param maxBatchDelay how long requests wait for a full batch
/// @param baselineViewTimeoutPeriod the initial view timeout, restored when no request is
///   overdue
/// @param heartbeatPeriod the interval between heartbeats
/// @param maxIntegerVal the upper limit of slots, view numbers, times and request counts
/// @param cacheForgets whether a replica may evict cached replies, or not cache one
/// @param maxRequestSize longer requests are rejected by clients and ignored by replicas
/// @param catchesUp whether a replica that missed votes requests a state transfer
/// @param catchUpPause the heartbeat periods between state requests to one replica, which allow
///   a large transfer to finish
/// @param rememberedClients the number of clients whose requests are deduplicated; with 0, as
///   in IronFleet, a request may execute twice
/// @param restsWhenIdle whether the view timeout is suspended while no request is pending
/// @param catchesUpWithVotes whether `catchesUp` also applies if only some votes were missed
/// @param maxBatchBytes the size limit of a batch of several requests; 0 for none
/// @param maxLogBytes the log size at which a leader stops proposing large batches; 0 for none
/// @param maxQueueBytes the size of pending requests at which new ones are ignored; 0 for none
/// @param catchesUpQuietly whether a lagging replica sends one state request at a time, and does
///   not suspect the leader because of requests that others have executed
/// @param maxStoreBytes the quota of the key-value store; 0 for none, -1 to derive it from the heap
/// @param joinsSuspicion whether a replica that catches up quietly resumes its view timeout once
///   the view is suspected; false can stall the service, and exists to replay older journals
/// @param quotaCountsBytes whether the quota counts bytes; false counts characters, and exists to
///   replay older journals
public record Parameters(
        @Default("free") Scheduling scheduler,
        @Default("counter") Application application,
        @Default("1") @Running("5000") @Range(min = 1) @Tuning int maxLogLength,
        @Default("1") @Running("100") @Range(min = 1) @Tuning int maxBatchSize,
        @Default("0") @Range(min = 0) @Tuning long maxBatchDelay,
        @Default("1") @Running("1000") @Range(min = 1) @Tuning long baselineViewTimeoutPeriod,
        @Default("1") @Running("100") @Range(min = 1) @Tuning long heartbeatPeriod,
        @Default("2") @Exploring("30") @Running("9223372036854775807") @Range(min = 2)
                long maxIntegerVal,
        @Default("false") boolean cacheForgets,
        @Default("9") @Running("1000000") @Range(min = 1) @Tuning int maxRequestSize,
        @Default("false") @Running("true") boolean catchesUp,
        @Default("1") @Running("30") @Range(min = 1) @Tuning int catchUpPause,
        @Default("0") @Running("100000") @Range(min = 0) int rememberedClients,
        @Default("false") @Running("true") boolean restsWhenIdle,
        @Default("false") @Running(value = "true", before = "false") boolean catchesUpWithVotes,
        @Default("0") @Running(value = "1048576", before = "0") @Range(min = 0) @Tuning
                int maxBatchBytes,
        @Default("0") @Running(value = "33554432", before = "0") @Range(min = 0) @Tuning
                int maxLogBytes,
        @Default("0") @Running(value = "33554432", before = "0") @Range(min = 0) @Tuning
                int maxQueueBytes,
        @Default("false") @Running(value = "true", before = "false") @Tuning
                boolean catchesUpQuietly,
        @Default("0") @Running(value = "-1", before = "0") @Range(min = -1) @Tuning
                long maxStoreBytes,
        @Default("true") @Running(value = "true", before = "false") @Tuning boolean joinsSuspicion,
        @Default("true") @Running(value = "true", before = "false") @Tuning
                boolean quotaCountsBytes) {

    @SuppressWarnings("DefaultLocale") // The message is part of the released code digest.
    public Parameters {
        if (maxIntegerVal <= maxLogLength) {
            throw new IllegalArgumentException(
                    "the log is shorter than the largest number: maxLogLength=%d maxIntegerVal=%d"
                            .formatted(maxLogLength, maxIntegerVal));
        }
    }

    /// Runs an action if the scheduler allows it.
    Outcome<Replica> runIfScheduled(int action, Replica self, Supplier<Outcome<Replica>> step) {
        return scheduler.runIfScheduled(action, self, step);
    }

    /// Returns the text that the log holds for a client's request.
    @Opaque
    public String toLoggedRequest(String request) {
        return application == Application.KEY_VALUE
                ? new KeyValueQuota(maxStoreBytes, quotaCountsBytes).attachTo(request)
                : request;
    }

    /// Saturating addition: IronFleet's UpperBoundedAddition.
    public long boundedSum(long one, long other) {
        return one > maxIntegerVal - other ? maxIntegerVal : one + other;
    }

    /// IronFleet's BoundRequestSequence.
    @Opaque
    public List<Request> boundRequestSequence(List<Request> requestsReceived) {
        return requestsReceived.size() <= maxIntegerVal
                ? requestsReceived
                : requestsReceived.stream().limit(maxIntegerVal).toList();
    }

    /// Returns the size limit of the votes that a lagging replica collects during a state
    /// transfer, or 0 if it could not recover from dropping them.
    long maxLearnerBacklogBytes() {
        return catchesUp ? 4L * maxLogBytes : 0;
    }

    /// True when it is this replica's turn to be asked for its state.
    @Opaque
    public boolean shouldRequestState(int replica, int replicas, long clock) {
        long periodIndex = clock / heartbeatPeriod % catchUpPause;
        return catchesUp && periodIndex == (long) replica * catchUpPause / replicas;
    }

    /// The state of the application that every replica starts with.
    @Opaque
    public Application.State initialState() {
        return application.initialize(rememberedClients);
    }

    /// The caches that a replica may have after it made these replies, if the state of its application
    /// does not remember them.
    @Opaque
    public List<ReplyCache> possibleReplyCaches(ReplyCache old, List<Reply> replies) {
        if (rememberedClients > 0) return List.of(old);
        return cacheForgets ? old.possibleUpdates(replies) : List.of(old.withReplies(replies));
    }

    /// A round-robin scheduler also runs when there is no packet; a free one need not.
    List<Integer> emptyReceives() {
        return scheduler == Scheduling.ROUND_ROBIN ? List.of(0) : List.of();
    }
}
