package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Queue;

/// A connection's bounded queue of outgoing frames. Small frames are coalesced into one buffer.
/// Under backpressure, frames are copied to the socket incrementally.
final class SendQueue {

    /// The maximum number of bytes that are copied at once.
    private static final int COPY_BYTES = 1 << 16;

    private static final int INITIAL_BUFFER_BYTES = 1 << 12;

    private final Channel channel;
    private final int limit;
    private final Queue<QueuedFrame> waitingFrames = new ArrayDeque<>();
    private long waitingBytes;
    private int copiedBytes;
    private @Nullable ByteBuf buffer;

    private record QueuedFrame(
            int client, @SuppressWarnings("ArrayRecordComponent") byte[] frame) {}

    /// @param limit the queued bytes above which further frames are dropped
    SendQueue(Channel channel, int limit) {
        this.channel = channel;
        this.limit = limit;
    }

    /// Adds a frame. Returns false if the queue is full.
    boolean add(int client, byte[] frame) {
        if (waitingBytes > limit) {
            return false;
        }
        if (waitingFrames.isEmpty() && frame.length < COPY_BYTES && channel.isWritable()) {
            writeHeader(client, frame.length).writeBytes(frame);
            return true;
        }
        waitingFrames.add(new QueuedFrame(client, frame));
        waitingBytes += frame.length;
        return true;
    }

    /// Writes queued frames for as long as the channel is writable.
    void flush() {
        while (!waitingFrames.isEmpty() && channel.isWritable()) {
            copyNextPiece();
        }
        writeBuffer();
        channel.flush();
    }

    private void copyNextPiece() {
        var firstFrame = waitingFrames.element();
        var frame = firstFrame.frame;
        var target =
                copiedBytes == 0 ? writeHeader(firstFrame.client, frame.length) : currentBuffer();
        int count = Math.min(COPY_BYTES, frame.length - copiedBytes);
        target.writeBytes(frame, copiedBytes, count);
        copiedBytes += count;
        waitingBytes -= count;
        if (copiedBytes == frame.length) {
            waitingFrames.remove();
            copiedBytes = 0;
        }
    }

    private ByteBuf writeHeader(int client, int length) {
        return currentBuffer().writeInt(length).writeInt(client);
    }

    private ByteBuf currentBuffer() {
        if (buffer != null && buffer.readableBytes() >= COPY_BYTES) {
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
