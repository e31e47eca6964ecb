package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteReader;

import org.jspecify.annotations.Nullable;

import java.util.TreeMap;

/// Buffers out-of-order frames until the preceding messages arrive.
final class ReorderBuffer {

    private final long limit;
    private final TreeMap<Long, Frame> frames = new TreeMap<>();
    private long bytes;

    /// A buffered frame: its first sequence number, undecoded messages and size.
    record Frame(long number, ByteReader messages, int bytes) {}

    /// @param limit the buffered bytes at which further frames are dropped
    ReorderBuffer(long limit) {
        this.limit = limit;
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    void add(Frame frame) {
        if (bytes < limit && frames.putIfAbsent(frame.number, frame) == null) {
            bytes += frame.bytes;
        }
    }

    /// Removes and returns a frame that starts at or before this sequence number, or returns
    /// null.
    @Nullable Frame next(long number) {
        if (frames.isEmpty() || frames.firstKey() > number) {
            return null;
        }
        var first = frames.pollFirstEntry().getValue();
        bytes -= first.bytes;
        return first;
    }

    void clear() {
        frames.clear();
        bytes = 0;
    }
}
