package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/// A connection's bounded queue of outgoing frames. Small frames are coalesced into one buffer.
/// Under backpressure, frames are copied to the socket incrementally.
final class SendQueue {

    /// The maximum number of bytes that are copied at once.
    private static final int MAX_COPY_BYTES = 1 << 16;

    private static final int INITIAL_BUFFER_BYTES = 1 << 12;

    private final Channel channel;
    private final int limitBytes;
    private final Queue<QueuedFrame> waitingFrames = new ArrayDeque<>();
    private long waitingBytes;
    private int copiedBytesOfFrame;
    private @Nullable ByteBuf buffer;

    private record QueuedFrame(
            int clientId, @SuppressWarnings("ArrayRecordComponent") byte[] frame) {}

    /// @param limitBytes the queued bytes above which further frames are dropped
    SendQueue(Channel channel, int limitBytes) {
        this.channel = channel;
        this.limitBytes = limitBytes;
    }

    /// Adds a frame. Returns false if the queue is full.
    boolean add(int clientId, byte[] frame) {
        if (waitingBytes > limitBytes) {
            return false;
        }
        if (waitingFrames.isEmpty() && frame.length < MAX_COPY_BYTES && channel.isWritable()) {
            writeHeader(clientId, frame.length).writeBytes(frame);
            return true;
        }
        waitingFrames.add(new QueuedFrame(clientId, frame));
        waitingBytes += frame.length;
        return true;
    }

    long waitingBytes() {
        return waitingBytes;
    }

    boolean contains(int clientId) {
        return waitingFrames.stream().anyMatch(queued -> queued.clientId == clientId);
    }

    boolean contains(int clientId, byte[] frame) {
        return waitingFrames.stream()
                .anyMatch(queued ->
                        queued.clientId == clientId && Arrays.equals(queued.frame, frame));
    }

    /// Writes queued frames for as long as the channel is writable.
    void flush() {
        while (!waitingFrames.isEmpty() && channel.isWritable()) {
            copyNextChunk();
        }
        writeBuffer();
        channel.flush();
    }

    private void copyNextChunk() {
        var firstFrame = waitingFrames.element();
        var frame = firstFrame.frame;
        var targetBuffer =
                copiedBytesOfFrame == 0
                        ? writeHeader(firstFrame.clientId, frame.length)
                        : currentBuffer();
        int bytesToCopy = Math.min(MAX_COPY_BYTES, frame.length - copiedBytesOfFrame);
        targetBuffer.writeBytes(frame, copiedBytesOfFrame, bytesToCopy);
        copiedBytesOfFrame += bytesToCopy;
        waitingBytes -= bytesToCopy;
        if (copiedBytesOfFrame == frame.length) {
            waitingFrames.remove();
            copiedBytesOfFrame = 0;
        }
    }

    private ByteBuf writeHeader(int clientId, int frameLength) {
        return currentBuffer().writeInt(frameLength).writeInt(clientId);
    }

    private ByteBuf currentBuffer() {
        if (buffer != null && buffer.readableBytes() >= MAX_COPY_BYTES) {
            writeBuffer();
        }
        if (buffer == null) {
            buffer = channel.alloc().directBuffer(INITIAL_BUFFER_BYTES);
        }
        return buffer;
    }

    private void writeBuffer() {
        if (buffer != null) {
            var fullBuffer = buffer;
            buffer = null;
            var _ = channel.write(fullBuffer, channel.voidPromise());
        }
    }

    /// Discards all queued frames when the connection closes.
    void clear() {
        waitingFrames.clear();
        waitingBytes = 0;
        if (buffer != null) {
            buffer.release();
            buffer = null;
        }
    }
}
