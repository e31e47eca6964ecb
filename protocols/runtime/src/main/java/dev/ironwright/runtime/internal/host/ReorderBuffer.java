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

    /// @param limit when more bytes than these wait, no frame is added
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

    /// Takes out a frame that begins with this message or an earlier one, or null when there is none.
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
