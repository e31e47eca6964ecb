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

    private static final int MAX_SHORT_QUEUE_SIZE = 8;

    /// Each retry decodes a large packet again.
    private static final int MAX_SHORT_QUEUE_BYTES = 1 << 18;

    /// A packet that was skipped after this pause, in milliseconds, is stale.
    private static final long MAX_RETRY_DELAY_MILLIS = 1024;

    /// The approximate memory overhead per packet, in bytes.
    private static final int PACKET_OVERHEAD_BYTES = 64;

    private static final Comparator<DeferredPacket> BY_AGE =
            Comparator.comparingLong(packet -> packet.arrivalNumber);

    private final List<DeferredPacket> packets = new ArrayList<>();

    /// The same packets, ordered by their next retry time.
    private final TreeSet<DeferredPacket> packetsByRetryTime = new TreeSet<>();

    private long totalBytes;
    private long addedCount;

    /// A deferred packet and its retry schedule.
    static final class DeferredPacket implements Comparable<DeferredPacket> {
        final HostName source;
        final byte[] message;
        private final long arrivalNumber;
        private long retryAtMillis;
        private long retryDelayMillis;

        private DeferredPacket(
                HostName source, byte[] message, long arrivalNumber, long nowMillis) {
            this.source = source;
            this.message = message;
            this.arrivalNumber = arrivalNumber;
            retryAtMillis = nowMillis;
        }

        boolean isStale() {
            return retryDelayMillis >= MAX_RETRY_DELAY_MILLIS;
        }

        @Override
        public int compareTo(DeferredPacket other) {
            return retryAtMillis == other.retryAtMillis
                    ? Long.compare(arrivalNumber, other.arrivalNumber)
                    : Long.compare(retryAtMillis, other.retryAtMillis);
        }
    }

    void add(HostName source, byte[] message, long nowMillis) {
        var packet = new DeferredPacket(source, message, addedCount++, nowMillis);
        packets.add(packet);
        packetsByRetryTime.add(packet);
        totalBytes += message.length + PACKET_OVERHEAD_BYTES;
    }

    DeferredPacket remove(int index) {
        var removedPacket = packets.remove(index);
        packetsByRetryTime.remove(removedPacket);
        totalBytes -= removedPacket.message.length + PACKET_OVERHEAD_BYTES;
        return removedPacket;
    }

    DeferredPacket get(int index) {
        return packets.get(index);
    }

    int size() {
        return packets.size();
    }

    long totalBytes() {
        return totalBytes;
    }

    boolean hasPacketFrom(HostName source) {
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
    List<DeferredPacket> duePackets(boolean stateChanged, long nowMillis) {
        if (packetsByRetryTime.isEmpty()
                || (packetsByRetryTime.first().retryAtMillis > nowMillis
                        && !(stateChanged && isQueueShort()))) {
            return List.of();
        }
        if (isQueueShort()) {
            return allPackets();
        }
        var duePackets = new ArrayList<DeferredPacket>();
        for (var packet : packetsByRetryTime) {
            if (packet.retryAtMillis > nowMillis) {
                break;
            }
            duePackets.add(packet);
        }
        duePackets.sort(BY_AGE);
        return duePackets;
    }

    /// Returns all packets, oldest first.
    List<DeferredPacket> allPackets() {
        return List.copyOf(packets);
    }

    private boolean isQueueShort() {
        return packets.size() <= MAX_SHORT_QUEUE_SIZE && totalBytes <= MAX_SHORT_QUEUE_BYTES;
    }

    int indexOf(DeferredPacket packet) {
        return Collections.binarySearch(packets, packet, BY_AGE);
    }

    /// Quadruples the retry delay of a packet that was skipped again.
    void postponeRetry(DeferredPacket packet, long nowMillis) {
        if (packet.retryAtMillis <= nowMillis) {
            packetsByRetryTime.remove(packet);
            packet.retryDelayMillis =
                    Math.min(MAX_RETRY_DELAY_MILLIS, Math.max(1, 4 * packet.retryDelayMillis));
            packet.retryAtMillis = nowMillis + packet.retryDelayMillis;
            packetsByRetryTime.add(packet);
        }
    }
}
