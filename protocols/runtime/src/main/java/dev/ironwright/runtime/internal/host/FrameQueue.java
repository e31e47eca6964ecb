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
    private final int mostFrames;
    private final long mostBytes;
    private long bytes;

    public FrameQueue(int mostFrames, long mostBytes) {
        this.mostFrames = mostFrames;
        this.mostBytes = mostBytes;
    }

    /// Adds a frame unless the queue is full. An empty queue accepts a frame of any size.
    public boolean offer(HostName source, byte[] frame) {
        if (frames.size() >= mostFrames || (bytes > 0 && bytes + frame.length > mostBytes)) {
            return false;
        }
        bytes += frame.length;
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
        bytes -= frame.bytes.length;
        return frame;
    }
}
