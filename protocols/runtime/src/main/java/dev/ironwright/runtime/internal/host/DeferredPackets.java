package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// Deferred packets, which no action has accepted yet, in arrival order.
///
/// A short queue is retried after every state change. A long queue is retried with exponential
/// backoff, because most of its packets are stale.
final class DeferredPackets {

    private static final int SHORT_QUEUE = 8;

    /// A packet that was skipped after this pause, in milliseconds, is stale.
    private static final long MAX_RETRY_DELAY = 1024;

    /// The approximate memory overhead per packet, in bytes.
    private static final int OVERHEAD = 64;

    private static final Comparator<DeferredPacket> BY_AGE =
            Comparator.comparingLong(packet -> packet.number);

    private final List<DeferredPacket> packets = new ArrayList<>();

    /// The same packets, ordered by their next retry time.
    private final TreeSet<DeferredPacket> byTime = new TreeSet<>();

    private long bytes;
    private long addedCount;

    /// A deferred packet and its retry schedule.
    static final class DeferredPacket implements Comparable<DeferredPacket> {
        final HostName source;
        final byte[] message;
        private final long number;
        private long retryAt;
        private long retryDelay;

        private DeferredPacket(HostName source, byte[] message, long number, long now) {
            this.source = source;
            this.message = message;
            this.number = number;
            retryAt = now;
        }

        boolean isStale() {
            return retryDelay >= MAX_RETRY_DELAY;
        }

        @Override
        public int compareTo(DeferredPacket other) {
            return retryAt == other.retryAt
                    ? Long.compare(number, other.number)
                    : Long.compare(retryAt, other.retryAt);
        }
    }

    void add(HostName source, byte[] message, long now) {
        var packet = new DeferredPacket(source, message, addedCount++, now);
        packets.add(packet);
        byTime.add(packet);
        bytes += message.length + OVERHEAD;
    }

    DeferredPacket remove(int index) {
        var removed = packets.remove(index);
        byTime.remove(removed);
        bytes -= removed.message.length + OVERHEAD;
        return removed;
    }

    DeferredPacket get(int index) {
        return packets.get(index);
    }

    int size() {
        return packets.size();
    }

    long bytes() {
        return bytes;
    }

    boolean containsFrom(HostName source) {
        for (var packet : packets) {
            if (packet.source.equals(source)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the packets that are due for a retry, oldest first.
    ///
    /// @param stateChanged whether the host's state changed, so that it may accept a skipped
    ///     packet
    List<DeferredPacket> due(boolean stateChanged, long now) {
        if (byTime.isEmpty() || (byTime.first().retryAt > now && !(stateChanged && isShort()))) {
            return List.of();
        }
        if (isShort()) {
            return all();
        }
        var duePackets = new ArrayList<DeferredPacket>();
        for (var packet : byTime) {
            if (packet.retryAt > now) {
                break;
            }
            duePackets.add(packet);
        }
        duePackets.sort(BY_AGE);
        return duePackets;
    }

    /// Returns all packets, oldest first.
    List<DeferredPacket> all() {
        return List.copyOf(packets);
    }

    private boolean isShort() {
        return packets.size() <= SHORT_QUEUE;
    }

    int index(DeferredPacket packet) {
        return Collections.binarySearch(packets, packet, BY_AGE);
    }

    /// Quadruples the retry delay of a packet that was skipped again.
    void postpone(DeferredPacket packet, long now) {
        if (packet.retryAt <= now) {
            byTime.remove(packet);
            packet.retryDelay = Math.min(MAX_RETRY_DELAY, Math.max(1, 4 * packet.retryDelay));
            packet.retryAt = now + packet.retryDelay;
            byTime.add(packet);
        }
    }
}
