package dev.ironwright.runtime;

import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// What a host has done since its process began. Any thread may add and read.
public final class Counters {

    /// What is counted.
    public enum Count {
        /// Turns of the loop.
        TURNS,
        /// Packets of servers that the host was offered.
        PEER_PACKETS,
        /// Packets of clients that the host was offered.
        CLIENT_PACKETS,
        /// Packets of clients dropped because too many waited.
        CLIENT_PACKETS_DROPPED,
        /// Frames of servers dropped because too many waited; they are sent again.
        PEER_FRAMES_DROPPED,
        /// Packets that were no message.
        MALFORMED,
        /// Packets that no action wanted for so long that they were forgotten.
        SKIPPED_FORGOTTEN,
        /// Messages sent to servers.
        SENT_TO_PEERS,
        /// Messages sent to clients.
        SENT_TO_CLIENTS,
        /// Times that a server did not acknowledge, so that it was sent everything again.
        RESENDS,
        /// Messages lost because a server was away for too long.
        LOST,
        /// Writes to the journal, each with one sync.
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
        LEADER_CHANGES
    }

    private static final long LONGEST_SYNC_MICROS = 60_000_000;

    private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
    private final LongAdder syncNanos = new LongAdder();
    private final AtomicHistogram syncs = new AtomicHistogram(LONGEST_SYNC_MICROS, 2);

    /// All at zero.
    public Counters() {
        for (var count : Count.values()) {
            counts.put(count, new LongAdder());
        }
    }

    /// Adds one.
    public void add(Count count) {
        add(count, 1);
    }

    /// Adds so many.
    public void add(Count count, long many) {
        adder(count).add(many);
    }

    /// How many there were.
    public long get(Count count) {
        return adder(count).sum();
    }

    private LongAdder adder(Count count) {
        return Objects.requireNonNull(counts.get(count));
    }

    long totalSyncMicros() {
        return syncNanos.sum() / 1000;
    }

    void synced(long nanos) {
        syncNanos.add(nanos);
        syncs.recordValue(Math.clamp(nanos / 1000, 0, LONGEST_SYNC_MICROS));
    }

    /// How long writes to the journal took, with their sync, in microseconds.
    public Histogram syncMicros() {
        return syncs.copy();
    }
}
