package dev.ironwright.runtime;

import java.util.ArrayDeque;
import java.util.Queue;

/// Frames that have come and wait for a turn. What is too much is not taken.
final class Inbox {

    /// A frame and who sent it.
    @SuppressWarnings("ArrayRecordComponent")
    record Frame(HostName source, byte[] bytes) {}

    private final Queue<Frame> frames = new ArrayDeque<>();
    private final int mostFrames;
    private final long mostBytes;
    private long bytes;

    Inbox(int mostFrames, long mostBytes) {
        this.mostFrames = mostFrames;
        this.mostBytes = mostBytes;
    }

    /// Adds a frame unless there are too many. One is never too large.
    boolean offer(HostName source, byte[] frame) {
        if (frames.size() >= mostFrames || (bytes > 0 && bytes + frame.length > mostBytes)) {
            return false;
        }
        bytes += frame.length;
        return frames.add(new Frame(source, frame));
    }

    int size() {
        return frames.size();
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    Frame remove() {
        var frame = frames.remove();
        bytes -= frame.bytes.length;
        return frame;
    }
}
