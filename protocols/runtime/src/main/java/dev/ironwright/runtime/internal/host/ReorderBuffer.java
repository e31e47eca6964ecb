package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteReader;

import org.jspecify.annotations.Nullable;

import java.util.TreeMap;

/// Buffers out-of-order frames until the preceding messages arrive.
final class ReorderBuffer {

    private final long limitBytes;
    private final TreeMap<Long, Frame> framesBySequence = new TreeMap<>();
    private long bufferedBytes;

    /// A buffered frame: its first sequence number, undecoded messages and size.
    record Frame(long firstSequence, ByteReader messageReader, int sizeBytes) {}

    /// @param limitBytes the buffered bytes at which further frames are dropped
    ReorderBuffer(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    boolean isEmpty() {
        return framesBySequence.isEmpty();
    }

    void add(Frame frame) {
        if (bufferedBytes < limitBytes
                && framesBySequence.putIfAbsent(frame.firstSequence, frame) == null) {
            bufferedBytes += frame.sizeBytes;
        }
    }

    /// Removes and returns a frame that starts at or before this sequence number, or returns
    /// null.
    @Nullable Frame pollDeliverable(long sequenceNumber) {
        if (framesBySequence.isEmpty() || framesBySequence.firstKey() > sequenceNumber) {
            return null;
        }
        var firstFrame = framesBySequence.pollFirstEntry().getValue();
        bufferedBytes -= firstFrame.sizeBytes;
        return firstFrame;
    }

    void clear() {
        framesBySequence.clear();
        bufferedBytes = 0;
    }
}
