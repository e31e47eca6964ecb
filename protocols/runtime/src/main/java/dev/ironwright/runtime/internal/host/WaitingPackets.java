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
final class WaitingPackets {

    private static final int FEW = 8;

    /// A packet that was skipped after this pause, in milliseconds, is stale.
    private static final long LONGEST_PAUSE = 1024;

    /// What a packet costs besides its bytes, about.
    private static final int OVERHEAD = 64;

    private static final Comparator<Waiting> BY_AGE =
            Comparator.comparingLong(packet -> packet.number);

    private final List<Waiting> packets = new ArrayList<>();

    /// The same packets, the one that is to be offered next first.
    private final TreeSet<Waiting> byTime = new TreeSet<>();

    private long bytes;
    private long added;

    /// A deferred packet and its retry schedule.
    static final class Waiting implements Comparable<Waiting> {
        final HostName source;
        final byte[] message;
        private final long number;
        private long next;
        private long pause;

        private Waiting(HostName source, byte[] message, long number, long now) {
            this.source = source;
            this.message = message;
            this.number = number;
            next = now;
        }

        boolean isStale() {
            return pause >= LONGEST_PAUSE;
        }

        @Override
        public int compareTo(Waiting other) {
            return next == other.next
                    ? Long.compare(number, other.number)
                    : Long.compare(next, other.next);
        }
    }

    void add(HostName source, byte[] message, long now) {
        var packet = new Waiting(source, message, added++, now);
        packets.add(packet);
        byTime.add(packet);
        bytes += message.length + OVERHEAD;
    }

    Waiting remove(int index) {
        var removed = packets.remove(index);
        byTime.remove(removed);
        bytes -= removed.message.length + OVERHEAD;
        return removed;
    }

    Waiting get(int index) {
        return packets.get(index);
    }

    int size() {
        return packets.size();
    }

    long bytes() {
        return bytes;
    }

    boolean holds(HostName source) {
        for (var packet : packets) {
            if (packet.source.equals(source)) {
                return true;
            }
        }
        return false;
    }

    /// The packets to offer again, the oldest first.
    ///
    /// @param changed true when the host may take what it has skipped
    List<Waiting> due(boolean changed, long now) {
        if (byTime.isEmpty() || (byTime.first().next > now && !(changed && isFew()))) {
            return List.of();
        }
        if (isFew()) {
            return all();
        }
        var due = new ArrayList<Waiting>();
        for (var packet : byTime) {
            if (packet.next > now) {
                break;
            }
            due.add(packet);
        }
        due.sort(BY_AGE);
        return due;
    }

    /// All packets, the oldest first.
    List<Waiting> all() {
        return List.copyOf(packets);
    }

    private boolean isFew() {
        return packets.size() <= FEW;
    }

    int index(Waiting packet) {
        return Collections.binarySearch(packets, packet, BY_AGE);
    }

    /// Skipped once more: four times the pause.
    void postpone(Waiting packet, long now) {
        if (packet.next <= now) {
            byTime.remove(packet);
            packet.pause = Math.min(LONGEST_PAUSE, Math.max(1, 4 * packet.pause));
            packet.next = now + packet.pause;
            byTime.add(packet);
        }
    }
}
