package dev.ironwright.runtime;

import java.util.ArrayList;
import java.util.List;

/// Messages for one server that it has not acknowledged yet, numbered from 1 in the order sent.
final class Outbox {

    /// What a message costs besides its bytes, about.
    private static final int OVERHEAD = 32;

    private byte[][] ring = new byte[16][];
    private long first = 1;
    private long end = 1;
    private long bytes;
    private long largest;

    static long cost(byte[] message) {
        return (long) message.length + OVERHEAD;
    }

    /// The number of the oldest message here; when there is none, of the next.
    long first() {
        return first;
    }

    /// The number that the next message will have.
    long end() {
        return end;
    }

    /// What the largest message costs that was added since it was empty.
    long largest() {
        return largest;
    }

    boolean isEmpty() {
        return first == end;
    }

    long bytes() {
        return bytes;
    }

    /// Without the oldest message, which is never too large to wait.
    long bytesBehindFirst() {
        return isEmpty() ? 0 : bytes - cost(get(first));
    }

    byte[] get(long number) {
        return ring[slot(number)];
    }

    private int slot(long number) {
        return (int) number & (ring.length - 1);
    }

    void add(byte[] message) {
        if (end - first == ring.length) {
            var larger = new byte[2 * ring.length][];
            for (long number = first; number < end; number++) {
                larger[(int) number & (larger.length - 1)] = get(number);
            }
            ring = larger;
        }
        largest = Math.max(isEmpty() ? 0 : largest, cost(message));
        ring[slot(end)] = message;
        end++;
        bytes += cost(message);
    }

    /// Removes the messages below this number.
    @SuppressWarnings("NullAway") // A slot outside of first to end is never read.
    void removeBefore(long number) {
        for (; first < Math.min(number, end); first++) {
            bytes -= cost(get(first));
            ring[slot(first)] = null;
        }
    }

    /// Replaces all messages from this number on with the newest one.
    @SuppressWarnings("NullAway") // A slot outside of first to end is never read.
    void supersede(long number) {
        var newest = get(end - 1);
        while (end > number) {
            end--;
            bytes -= cost(get(end));
            ring[slot(end)] = null;
        }
        add(newest);
    }

    /// What is here counts from 1 again, for a server that knows nothing.
    void renumber() {
        restore(1, messages());
    }

    /// Makes it what it was.
    void restore(long number, List<byte[]> messages) {
        ring = new byte[16][];
        first = number;
        end = number;
        bytes = 0;
        messages.forEach(this::add);
    }

    List<byte[]> messages() {
        var all = new ArrayList<byte[]>((int) (end - first));
        for (long number = first; number < end; number++) {
            all.add(get(number));
        }
        return all;
    }
}
