package dev.ironwright.runtime.internal.io;

import java.util.ArrayList;
import java.util.List;

/// A ring buffer of the unacknowledged messages to one peer, with sequence numbers from 1.
public final class Outbox {

    /// The approximate memory overhead per message, in bytes.
    private static final int MESSAGE_OVERHEAD_BYTES = 32;

    private byte[][] ringBuffer = new byte[16][];
    private long firstSequence = 1;
    private long endSequence = 1;
    private long totalBytes;
    private long largestMessageBytes;

    public static long memoryBytes(byte[] message) {
        return (long) message.length + MESSAGE_OVERHEAD_BYTES;
    }

    /// Returns the oldest sequence number, or [#endSequence] if the outbox is empty.
    public long firstSequence() {
        return firstSequence;
    }

    /// Returns the sequence number of the next message to be added.
    public long endSequence() {
        return endSequence;
    }

    /// Returns the cost of the largest message added since the outbox was last empty.
    public long largestMessageBytes() {
        return largestMessageBytes;
    }

    public boolean isEmpty() {
        return firstSequence == endSequence;
    }

    public long totalBytes() {
        return totalBytes;
    }

    /// Returns the size without the oldest message, which is exempt from the queue limit.
    public long bytesExcludingOldest() {
        return isEmpty() ? 0 : totalBytes - memoryBytes(get(firstSequence));
    }

    public byte[] get(long sequenceNumber) {
        return ringBuffer[ringIndex(sequenceNumber)];
    }

    private int ringIndex(long sequenceNumber) {
        return (int) sequenceNumber & (ringBuffer.length - 1);
    }

    public void add(byte[] message) {
        if (endSequence - firstSequence == ringBuffer.length) {
            var largerRing = new byte[2 * ringBuffer.length][];
            for (long sequenceNumber = firstSequence;
                    sequenceNumber < endSequence;
                    sequenceNumber++) {
                largerRing[(int) sequenceNumber & (largerRing.length - 1)] = get(sequenceNumber);
            }
            ringBuffer = largerRing;
        }
        largestMessageBytes = Math.max(isEmpty() ? 0 : largestMessageBytes, memoryBytes(message));
        ringBuffer[ringIndex(endSequence)] = message;
        endSequence++;
        totalBytes += memoryBytes(message);
    }

    /// Removes the messages below this number.
    @SuppressWarnings("NullAway") // A slot outside of first to end is never read.
    public void removeBefore(long sequenceNumber) {
        for (; firstSequence < Math.min(sequenceNumber, endSequence); firstSequence++) {
            totalBytes -= memoryBytes(get(firstSequence));
            ringBuffer[ringIndex(firstSequence)] = null;
        }
    }

    /// Replaces all messages from this number on with the newest one.
    @SuppressWarnings("NullAway") // A slot outside of first to end is never read.
    public void replaceTailWithNewest(long sequenceNumber) {
        var newestMessage = get(endSequence - 1);
        while (endSequence > sequenceNumber) {
            endSequence--;
            totalBytes -= memoryBytes(get(endSequence));
            ringBuffer[ringIndex(endSequence)] = null;
        }
        add(newestMessage);
    }

    /// Renumbers the messages from 1, for a replacement peer.
    public void renumberFromOne() {
        restore(1, messages());
    }

    /// Replaces the contents with messages that start at the given sequence number.
    public void restore(long startSequence, List<byte[]> messages) {
        ringBuffer = new byte[16][];
        firstSequence = startSequence;
        endSequence = startSequence;
        totalBytes = 0;
        messages.forEach(this::add);
    }

    public List<byte[]> messages() {
        var storedMessages = new ArrayList<byte[]>((int) (endSequence - firstSequence));
        for (long sequenceNumber = firstSequence; sequenceNumber < endSequence; sequenceNumber++) {
            storedMessages.add(get(sequenceNumber));
        }
        return storedMessages;
    }
}
