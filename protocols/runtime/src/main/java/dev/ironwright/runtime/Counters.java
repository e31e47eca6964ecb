package dev.ironwright.runtime;

import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// Thread-safe counters of a server's activity since it started.
public final class Counters {

    /// The server events that are counted.
    public enum Count {
        /// Iterations of the host loop.
        TURNS,
        /// Packets received from servers.
        PEER_PACKETS,
        /// Packets received from clients.
        CLIENT_PACKETS,
        /// Client packets dropped because the input queue was full.
        CLIENT_PACKETS_DROPPED,
        /// Server frames dropped because the input queue was full. They are retransmitted.
        PEER_FRAMES_DROPPED,
        /// Packets that could not be decoded.
        MALFORMED,
        /// Deferred packets dropped because no action accepted them.
        SKIPPED_FORGOTTEN,
        /// Messages sent to servers.
        SENT_TO_PEERS,
        /// Messages sent to clients.
        SENT_TO_CLIENTS,
        /// Retransmission timeouts.
        RESENDS,
        /// Outgoing messages dropped because a peer's queue overflowed or they were too large.
        LOST,
        /// Journal writes, each with one fsync.
        SYNCS,
        /// Bytes written to the journal.
        JOURNAL_BYTES,
        /// Snapshots begun.
        SNAPSHOTS,
        /// Chunks of large messages sent to servers.
        CHUNKS_SENT,
        /// Times that the host paused because a peer's queue was full.
        PAUSES,
        /// Times that this server gained or lost leadership.
        LEADER_CHANGES,
        /// Requests that were rejected, or whose action threw.
        REQUESTS_FAILED,
        /// Attempts of other actions that threw.
        ACTIONS_FAILED
    }

    private static final long MAX_SYNC_MICROS = 60_000_000;

    private final Map<Count, LongAdder> addersByCounter = new EnumMap<>(Count.class);
    private final LongAdder totalSyncNanos = new LongAdder();
    private final AtomicHistogram syncMicrosHistogram = new AtomicHistogram(MAX_SYNC_MICROS, 2);

    /// Creates counters that are all zero.
    public Counters() {
        for (var counter : Count.values()) {
            addersByCounter.put(counter, new LongAdder());
        }
    }

    /// Increments a counter.
    public void add(Count counter) {
        add(counter, 1);
    }

    /// Adds an amount to a counter.
    public void add(Count counter, long amount) {
        adderOf(counter).add(amount);
    }

    /// Returns a counter's current value.
    public long get(Count counter) {
        return adderOf(counter).sum();
    }

    private LongAdder adderOf(Count counter) {
        return Objects.requireNonNull(addersByCounter.get(counter));
    }

    long totalSyncMicros() {
        return totalSyncNanos.sum() / 1000;
    }

    void recordSync(long durationNanos) {
        totalSyncNanos.add(durationNanos);
        syncMicrosHistogram.recordValue(Math.clamp(durationNanos / 1000, 0, MAX_SYNC_MICROS));
    }

    /// Returns a histogram of journal write latency, including fsync, in microseconds.
    public Histogram syncMicros() {
        return syncMicrosHistogram.copy();
    }
}
