package dev.ironwright.runtime.internal.io;

import java.util.ArrayList;
import java.util.List;

/// A ring buffer of the unacknowledged messages to one peer, with sequence numbers from 1.
public final class Outbox {

    /// The approximate memory overhead per message, in bytes.
    private static final int OVERHEAD = 32;

    private byte[][] ring = new byte[16][];
    private long first = 1;
    private long end = 1;
    private long bytes;
    private long largest;

    public static long cost(byte[] message) {
        return (long) message.length + OVERHEAD;
    }

    /// Returns the oldest sequence number, or [#end] if the outbox is empty.
    public long first() {
        return first;
    }

    /// Returns the sequence number of the next message to be added.
    public long end() {
        return end;
    }

    /// Returns the cost of the largest message added since the outbox was last empty.
    public long largest() {
        return largest;
    }

    public boolean isEmpty() {
        return first == end;
    }

    public long bytes() {
        return bytes;
    }

    /// Returns the size without the oldest message, which is exempt from the queue limit.
    public long bytesBehindFirst() {
        return isEmpty() ? 0 : bytes - cost(get(first));
    }

    public byte[] get(long number) {
        return ring[slot(number)];
    }

    private int slot(long number) {
        return (int) number & (ring.length - 1);
    }

    public void add(byte[] message) {
        if (end - first == ring.length) {
            var largerRing = new byte[2 * ring.length][];
            for (long number = first; number < end; number++) {
                largerRing[(int) number & (largerRing.length - 1)] = get(number);
            }
            ring = largerRing;
        }
        largest = Math.max(isEmpty() ? 0 : largest, cost(message));
        ring[slot(end)] = message;
        end++;
        bytes += cost(message);
    }

    /// Removes the messages below this number.
    @SuppressWarnings("NullAway")
    public // A slot outside of first to end is never read.
    void removeBefore(long number) {
        for (; first < Math.min(number, end); first++) {
            bytes -= cost(get(first));
            ring[slot(first)] = null;
        }
    }

    /// Replaces all messages from this number on with the newest one.
    @SuppressWarnings("NullAway")
    public // A slot outside of first to end is never read.
    void supersede(long number) {
        var newestMessage = get(end - 1);
        while (end > number) {
            end--;
            bytes -= cost(get(end));
            ring[slot(end)] = null;
        }
        add(newestMessage);
    }

    /// Renumbers the messages from 1, for a replacement peer.
    public void renumber() {
        restore(1, messages());
    }

    /// Replaces the contents with messages that start at the given sequence number.
    public void restore(long number, List<byte[]> messages) {
        ring = new byte[16][];
        first = number;
        end = number;
        bytes = 0;
        messages.forEach(this::add);
    }

    public List<byte[]> messages() {
        var storedMessages = new ArrayList<byte[]>((int) (end - first));
        for (long number = first; number < end; number++) {
            storedMessages.add(get(number));
        }
        return storedMessages;
    }
}
