package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;

import java.util.ArrayDeque;
import java.util.Queue;

/// A bounded queue of received frames that the host loop has not processed yet.
public final class FrameQueue {

    /// A received frame and its sender.
    @SuppressWarnings("ArrayRecordComponent")
    public record Frame(HostName source, byte[] bytes) {}

    private final Queue<Frame> frames = new ArrayDeque<>();
    private final int maxFrames;
    private final long maxBytes;
    private long queuedBytes;

    public FrameQueue(int maxFrames, long maxBytes) {
        this.maxFrames = maxFrames;
        this.maxBytes = maxBytes;
    }

    /// Adds a frame unless the queue is full. An empty queue accepts a frame of any size.
    public boolean offer(HostName source, byte[] frame) {
        if (frames.size() >= maxFrames
                || (queuedBytes > 0 && queuedBytes + frame.length > maxBytes)) {
            return false;
        }
        queuedBytes += frame.length;
        return frames.add(new Frame(source, frame));
    }

    public int size() {
        return frames.size();
    }

    public boolean isEmpty() {
        return frames.isEmpty();
    }

    public Frame remove() {
        var frame = frames.remove();
        queuedBytes -= frame.bytes.length;
        return frame;
    }
}
